"""Groups of staff roles that several requests share."""

FIRM_MANAGERS = ("administrator", "firm_registrar")
REGISTER_READERS = (*FIRM_MANAGERS, "auditor")
"""Roles that read the register of firms and their users."""
