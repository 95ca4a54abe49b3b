"""Counting places (计票点): the partial count that each makes, and the record that all of them add up to."""
