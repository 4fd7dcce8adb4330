"""Freeze windows (periods of closed intake), exemptions from them and reminders before them.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
