"""A reader for each kind of workbook; `workbook.py` chooses among them."""
