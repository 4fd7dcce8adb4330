"""Statistics on stages, volumes, backlog, deficiencies, orders and incidents: page, JSON and CSV.

May import `cases`, whose queue lists the cases of a figure.
"""
