"""The change feed: one gap-free sequence of changes for each firm and for the utility.

`case/changes.py` records the changes. May import only the shared packages.
"""
