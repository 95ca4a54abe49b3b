"""The times and senders of an on-line form (网上表单): answers that were given twice, or only tried out."""
