"""News articles and their e-mail subscribers.

May import public_files, delivery and the features below them.
"""
