"""Utilities: configuration, branding, two-factor notice and account inactivity periods.

May import `accounts`, `firms`, `api_keys`, `secret_links`, `login`, `people` and the shared
packages.
"""
