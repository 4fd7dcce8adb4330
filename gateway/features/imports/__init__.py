"""Spreadsheet imports of users, firms and a legacy system's cases.

Imports no other feature.
"""
