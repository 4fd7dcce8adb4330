"""Standard texts and review checklists: a utility's wording for its letters and decisions.

May import `case`, `store` and the layers below them, but no other feature.
"""
