"""What files hold, told without counting them: for `tally inspect`, a trial count and `init --from`."""
