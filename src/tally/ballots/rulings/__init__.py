"""What the scrutineers decided about doubtful ballots (裁定), as people write it down."""
