"""Workbooks that people type ballots into, and ballots written in another format."""
