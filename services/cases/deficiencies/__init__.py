"""Deficiency letters: requesting missing information, supplements, reminders and statistics.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
