"""Orders for the utility's crews, such as water shut-offs, and their weekly schedule.

Imports the `cases` feature.
"""
