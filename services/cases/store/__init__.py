"""Database queries shared by the features of the cases service.

May import `model`, `catalogue`, `domain` and `contract`, but neither `case` nor a feature.
"""
