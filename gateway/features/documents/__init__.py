"""Uploading, downloading, viewing and shielding case documents, and the document journal.

Imports the `cases` feature.
"""
