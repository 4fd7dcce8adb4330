"""Practice sandboxes: temporary utilities where one user trains as both contractor and staff.

May import `accounts`, `firms`, `api_keys`, `secret_links`, `login`, `people` and the shared
packages.
"""
