"""An .xlsx file as XML, gone through with suspicion before any library reads it."""
