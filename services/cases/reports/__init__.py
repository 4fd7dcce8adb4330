"""Reports on volumes, handling times, backlog and orders, and the catalogue's handling times.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
