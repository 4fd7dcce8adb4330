"""On-call rosters, shift swaps, fallback phones and escalation plans.

May import delivery and the features below it.
"""
