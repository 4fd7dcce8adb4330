"""Requests for exporting and erasing the caller's personal data."""

from __future__ import annotations

from services.chassis.messages import Command, Nothing, Query, firm, staff
from services.identity.contract.types.privacy import PersonExport


class ExportMe(Query[PersonExport]):
    """Export all personal data that the identity service stores about the caller."""

    access = firm() | staff()


class EraseMe(Command[Nothing]):
    """Permanently erase the caller's account. Names in archived documents are retained.

    Raises OnHold, LastAdministrator.
    """

    access = firm() | staff()
    step_up = "any_factor"
