"""Ballots that reached the count twice (重复的票): copies of files, of rows and of figures, told by their chance."""
