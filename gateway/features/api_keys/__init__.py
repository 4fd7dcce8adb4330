"""API keys with which a firm's or the utility's own software calls the API.

Imports no other feature.
"""
