"""Drafts: creating, saving, restoring, submitting, withdrawing and expiring a case.

May import every feature except `updates`, and the shared layers below them.
"""
