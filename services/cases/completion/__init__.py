"""Completion of approved work: final documentation, permit obligations and lapsing approvals.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
