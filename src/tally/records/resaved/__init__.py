"""Whether a file that differs from the one counted was only looked through and saved again."""
