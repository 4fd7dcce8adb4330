"""Problem reports about the portal itself, and published known issues.

May import delivery and the features below it.
"""
