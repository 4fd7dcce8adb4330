"""Public notices about the water supply: their rules, wording, approval and subscribers.

May import on_call, delivery and the features below them. Its operations are in publishing.
"""
