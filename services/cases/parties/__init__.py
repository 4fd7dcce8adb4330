"""The firms on a case: invitations to parties, contact persons and transfers to another firm.

May import `orders`, `case`, `store` and the layers below them, but no other feature.
"""
