"""A count that takes the place of an earlier one (更正): what changed, and what is said of it."""
