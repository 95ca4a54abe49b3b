"""How two records differ, field by field, in words that people know."""
