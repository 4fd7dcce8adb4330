"""Applications that staff register.

Imports the `addresses` and `cases` features.
"""
