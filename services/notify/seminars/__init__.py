"""Seminars for firms: planning, invitations, sign-ups, attendance and feedback.

May import public_files, delivery and the features below them.
"""
