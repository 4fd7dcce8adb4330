"""A utility's rules for routing cases and accepting notices automatically.

May import `case`, `store` and the layers below them, but no other feature.
"""
