"""A folder once it is sealed: checked against its seal and the signed papers, and in the end purged."""
