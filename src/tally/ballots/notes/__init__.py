"""What a ballot file says of itself (名称、标题、表下的话), held against the count or shown to the counters.

Nothing here changes a figure of the count.
"""
