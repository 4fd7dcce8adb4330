"""The archivist's desk for the hand-over of journal entries to the archive.

Imports no other feature.
"""
