"""Validation and map display of as-built survey files.

Imports no other feature.
"""
