"""Export and erasure of personal data, and deletion of ended practices.

May import every feature that owns tables.
"""
