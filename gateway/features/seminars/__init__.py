"""Seminars for firms: planning, sign-ups, attendance and feedback.

Imports no other feature.
"""
