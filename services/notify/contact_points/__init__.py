"""A utility's public contact points, one per purpose.

May import directory, delivery and the other features below it in `.importlinter`.
"""
