"""The votes that follow a count (接下来的投票), as they are prepared from its record."""
