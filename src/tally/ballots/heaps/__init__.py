"""Rows that stand for several equal ballots (张数): how they are read, and what is doubted of their figures."""
