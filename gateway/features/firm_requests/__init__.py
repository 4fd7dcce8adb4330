"""A firm's requests for more time, and to take over another firm's case.

Imports no other feature.
"""
