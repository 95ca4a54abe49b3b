"""Questions after a count (计票后的疑问): likely slips that bear on who is elected. None of them is recorded."""
