"""The front page, case type catalogue pages, information pages, onboarding and release notes.

Imports no other feature.
"""
