"""User and staff administration, invitations, personal data export and the audit log viewer.

Imports no other feature.
"""
