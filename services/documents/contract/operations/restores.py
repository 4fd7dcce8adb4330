"""The documents service's part of the report of a restore."""

from __future__ import annotations

from services.chassis.messages.restores import ListFindingsRequest


class ListFindings(ListFindingsRequest):
    """List the documents service's findings."""
