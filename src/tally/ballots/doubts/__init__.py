"""What else a workbook holds, held against the ballots that were read. Nothing here changes a figure."""
