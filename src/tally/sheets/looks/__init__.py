"""What a person sees of a cell where that is not what it holds: styles, formats, colours, comments."""
