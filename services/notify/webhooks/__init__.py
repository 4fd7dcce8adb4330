"""Webhooks: the change feed, pushed to a firm's or the utility's own systems.

May import `delivery`, `directory` and the shared packages.
"""
