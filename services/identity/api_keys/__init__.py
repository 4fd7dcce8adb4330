"""API keys with which a firm's or the utility's own software calls the API.

May import `login`, `people` and the shared packages.
"""
