"""The utility's standard texts and review checklists.

Imports no other feature.
"""
