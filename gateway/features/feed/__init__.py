"""The change feed, from which a client learns what changed while it was offline.

Imports no other feature.
"""
