"""Case lists and pages, lifecycle actions, messages, parties and the staff queue.

Imports the `addresses` feature.
"""
