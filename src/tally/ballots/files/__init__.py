"""Which files and sheets are meant by what people name, and which ones are thereby left out."""
