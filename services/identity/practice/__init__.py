"""Practice sandboxes: temporary utilities in which one user plays both firm and staff.

May import `accounts`, `firms`, `api_keys`, `secret_links`, `login`, `people` and the shared
packages.
"""
