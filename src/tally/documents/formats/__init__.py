"""The blocks that a paper is made of, and a printer of them for each kind of file."""
