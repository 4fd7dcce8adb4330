"""Firms: registration, approval, profiles, qualifications, import and Enhetsregisteret lookups.

May import `api_keys`, `secret_links`, `login`, `people` and the shared packages.
"""
