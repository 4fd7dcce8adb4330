"""Roles that read and write cases. Other roles cannot see case documents or the queue either."""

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
CASE_READERS = (*STAFF_READERS, "case_reader")
"""Roles that read the utility's cases; the last is that of an API key with `cases:read`."""
DOCUMENT_READERS = (*STAFF_READERS, "document_reader")
"""Roles that read their documents; the last is that of an API key with `documents:read`."""
FIRM_WRITERS = ("firm_admin", "applicant")
FIRM_CORRESPONDENTS = ("firm_admin", "applicant", "field_worker")
STAFF_CORRESPONDENTS = ("caseworker", "approver", "zone_operator")
EXEMPTION_GRANTERS = ("zone_operator", "approver")
"""Roles that may exempt a firm or case from a freeze window."""
