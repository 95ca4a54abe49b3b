"""Many elections under one tree (换届季)."""
