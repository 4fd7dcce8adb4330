"""Import of cases from a utility's previous system: staging, validation and case creation.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
