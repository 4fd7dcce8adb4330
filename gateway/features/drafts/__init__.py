"""The step-by-step case form, with autosave and conflict resolution, and deficiency replies.

Imports the `addresses` and `cases` features.
"""
