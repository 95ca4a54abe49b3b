"""A whole folder handed over (交付): its papers printed, verified and sealed, with all that came before the vote."""
