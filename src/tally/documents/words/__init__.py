"""What papers and the screen say, sentence by sentence, subject by subject."""
