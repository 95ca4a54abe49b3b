"""The layout *tally-sheet* (计票单): the figures of a pile in place of its ballots."""
