"""Case types: the public catalogue, publishing of versions and each utility's rules.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
