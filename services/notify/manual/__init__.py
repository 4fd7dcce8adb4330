"""A utility's own chapters of the user manual, and searches that found nothing.

May import public_files and the features below it.
"""
