"""What waits for a member of staff: the start page's work lists and the main menu's counts.

Imports `administration` and `cases`.
"""
