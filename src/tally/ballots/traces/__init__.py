"""What a slip of the hand leaves in one table (录入失误的痕迹): cells dragged, skipped, or never typed."""
