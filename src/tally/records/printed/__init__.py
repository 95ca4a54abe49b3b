"""What was printed, from which record or settings, and whether it still holds."""
