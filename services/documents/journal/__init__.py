"""The case journal: listing and opening documents, state changes, shielding and follow-up.

May import `letters`, `inspection`, `surveys` and the service's shared packages.
"""
