"""Emergency incidents: reporting, paging, escalation, handling and the logbook.

May import public_notices, on_call, delivery and the features below them.
"""
