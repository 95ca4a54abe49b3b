"""The sample recount (抽样核对): how far the result is from another, and how many ballots prove it."""
