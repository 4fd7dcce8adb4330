"""The case type catalogue API, and the editing and publishing of case type versions.

Imports no other feature.
"""
