"""Public notices about the water supply: their rules, wording, storage and approval.

May import on_call, delivery and the features below them. Its operations are in publishing.
"""
