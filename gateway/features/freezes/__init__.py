"""Freeze windows, during which case intake is closed, and the public contact point API.

Imports no other feature.
"""
