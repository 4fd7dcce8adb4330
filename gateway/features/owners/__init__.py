"""The property owner's link, and asking for it to be sent.

Imports the `cases` feature.
"""
