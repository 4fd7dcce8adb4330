"""Events that complete the journals of cases from earlier releases."""

from __future__ import annotations

from typing import ClassVar

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.records import CaseRecord


class JournalRestated(CaseEvent):
    """Everything written on a case so far, oldest first. The journal adds what it lacks."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"records"})
    records: list[CaseRecord]
