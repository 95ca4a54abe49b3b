"""What is asked once a count stands, and is in no record."""
