"""Events about a case's meter work."""

from __future__ import annotations

from services.cases.contract.events.case_event import CaseEvent


class MeterWorkReported(CaseEvent):
    """A meter's number, reading or date was added or corrected after the case was accepted."""
