"""Messages between a firm and the utility on a case, internal notes and unread notifications.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
