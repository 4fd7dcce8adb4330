"""The utility's zones, and the routing and reassignment of cases.

Imports no other feature.
"""
