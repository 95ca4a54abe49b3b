"""Whether what lies beside a record is what it says: all is printed again and compared."""
