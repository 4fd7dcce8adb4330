"""Account administration: invitations, firm users, utility staff, import, export and erasure.

May import `firms`, `api_keys`, `secret_links`, `login`, `people` and the shared packages.
"""
