"""Applications that staff register, and repair orders.

Imports the `addresses`, `cases` and `owners` features.
"""
