"""Groups of roles that several requests share."""

SEMINAR_GUESTS = ("firm_admin", "applicant", "field_worker")
"""The roles that may sign a firm up for a seminar."""
DUTY = ("duty_officer", "administrator")
"""The roles that handle incidents and manage the duty number and the on-call roster."""
SCREEN = "screen"
"""The only role of a wall display, on which no person is logged in."""
NOTICE_AUTHORS = ("duty_officer", "zone_operator", "administrator")
"""The roles that may write and release public notices."""
CASE_HANDLERS = ("caseworker", "approver", "zone_operator", "administrator")
"""The roles that see and resend a case's failed messages."""
