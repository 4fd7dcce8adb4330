"""Appeals against decisions, from filing to the final outcome.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
