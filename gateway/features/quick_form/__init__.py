"""The one-page form of a case type, which creates and submits a case in one request.

Imports the `drafts`, `cases` and `addresses` features.
"""
