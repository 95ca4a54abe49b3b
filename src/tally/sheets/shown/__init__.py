"""All that a workbook or a Word file shows, in a form that can be compared with the same file saved again."""
