"""Roles that may read cases. Other roles cannot see case documents or the queue either."""

from __future__ import annotations

FIRM_READERS = ("firm_admin", "applicant", "field_worker", "reader")
STAFF_READERS = (
    "caseworker",
    "approver",
    "zone_operator",
    "duty_officer",
    "archivist",
    "administrator",
    "auditor",
)
TEXT_EDITORS = ("approver", "administrator")
"""Roles that maintain the standard texts, which all of `STAFF_READERS` can read."""
OPINION_GIVERS = tuple(role for role in STAFF_READERS if role != "auditor")
"""Roles that may give a unit's opinion on a case; an auditor only reads."""
