"""Export and erasure of personal data, and deletion of ended training environments.

May import every feature that owns tables.
"""
