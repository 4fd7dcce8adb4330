"""Completion reports, final documentation checklists and permit obligations.

Imports the `cases` feature.
"""
