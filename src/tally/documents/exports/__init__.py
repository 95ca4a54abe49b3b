"""A record and its ballots for other programs, and for whoever counts again in a spreadsheet."""
