"""Account administration: invitations, firm users, utility staff, user import, data export and
erasure.

May import `firms`, `api_keys`, `secret_links`, `login`, `people` and the shared packages.
"""
