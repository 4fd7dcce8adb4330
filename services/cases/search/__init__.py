"""Reading cases: the case page, lists, search, timeline, map, overview and saved views.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
