"""The layout *form*: exports of on-line forms (网上表单) with tick boxes."""
