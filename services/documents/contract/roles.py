"""Groups of staff roles that several requests share."""

SHIELDING_ROLES = ("caseworker", "approver", "archivist")
