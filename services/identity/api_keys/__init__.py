"""API keys with which a firm's own software calls the API.

May import `login`, `people` and the shared packages.
"""
