"""Figures that people worked out by hand (手工数的数), wherever they wrote them, held against the ballots read.

Nothing here changes a figure of the count.
"""
