"""A record held against a new count of its own files (复核)."""
