"""What a tally sheet (计票单) or a summary (汇总表) holds beside the figures that `layouts` reads from it."""
