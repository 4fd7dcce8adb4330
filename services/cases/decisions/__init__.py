"""Decisions: proposals, approval, corrections, closing of cases and approvers' absences.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
