"""Requests for exporting and erasing the caller's personal data."""

from __future__ import annotations

from services.chassis.messages import Command, Nothing, Query
from services.identity.contract.types.privacy import PersonExport


class ExportMe(Query[PersonExport]):
    """Export all personal data that the identity service stores about the caller."""


class EraseMe(Command[Nothing]):
    """Permanently erase the caller's account. Names in archived documents are retained.

    Raises StepUpNeeded, OnHold, LastAdministrator.
    """
