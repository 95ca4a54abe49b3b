"""Ballots in files that are stored by column: Parquet and Arrow."""
