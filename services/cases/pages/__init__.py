"""One query for each of the most visited pages.

These call the API's operations as functions, so that a page has the same read rule. A case is still
loaded and authorised once, because its queries are marked `once_per_read`.
"""
