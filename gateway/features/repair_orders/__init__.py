"""Repair orders, and the notices that fulfil them.

Imports the `cases`, `owners` and `staff_cases` features.
"""
