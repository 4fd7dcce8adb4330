"""Zones and assignment: zone setup, routing of cases and their assignment to caseworkers.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
