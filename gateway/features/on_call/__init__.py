"""On-call rosters, overrides, shift swaps and escalation plans.

Imports no other feature.
"""
