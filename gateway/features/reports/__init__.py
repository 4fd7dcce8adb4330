"""The report on volumes, handling times, backlog, orders and incidents: page, JSON and CSV.

Imports no other feature.
"""
