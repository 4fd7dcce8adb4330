"""Practices (per-user training sandboxes), their seed data and the guided exercise.

Imports no other feature.
"""
