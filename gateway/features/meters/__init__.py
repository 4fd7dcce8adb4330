"""The meter register and the export of swaps.

Imports the `imports` and `cases` features.
"""
