"""Traces of a typist's slips (录入失误) in ballots that can be counted. Nothing here changes a figure."""
