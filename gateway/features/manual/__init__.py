"""The user manual: reading, searching, editing and PDF export.

Imports no other feature.
"""
