"""What lies beside the files that were counted (旁边的文件) and may be a later or another word on the ballots."""
