"""The case aggregate: loading, guards, views and state changes shared by all features.

May import `store`, `model`, `catalogue`, `domain` and `contract`, but no feature: features
extend a case through `plugins.py`.
"""
