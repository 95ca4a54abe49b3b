"""The layout *names*: each ballot as a list of those whom it approves or opposes."""
