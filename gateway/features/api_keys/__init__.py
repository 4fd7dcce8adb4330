"""API keys with which a firm's own software calls the API.

Imports no other feature.
"""
