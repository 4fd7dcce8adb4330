"""Handlers for other services' events: they update the read models and queue notifications.

May import every other feature of notify.
"""
