"""The utility's rules for routing cases and accepting notices automatically.

Imports no other feature.
"""
