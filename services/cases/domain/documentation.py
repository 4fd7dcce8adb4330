"""Rules for a case's final documentation: its checklist items, their status and the deadline."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, timedelta
from typing import Protocol
from zlib import crc32

from services.cases.contract.completion_errors import DateAhead
from services.cases.contract.types.completion import (
    ChecklistItem,
    DocumentationPart,
    TakenAt,
    WorkTerms,
)
from services.cases.contract.types.effects import CaseEffect
from services.cases.contract.types.enums import ItemStatus
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import (
    add_weeks,
    add_working_days,
    end_of_day,
    push_to_working_day,
)

MIN_WORKING_DAYS = 3
"""Minimum working days that a firm has to deliver missing items after reporting completion."""
MAX_WORK_BEFORE_CASE = timedelta(days=30)
"""How long before a case was created its work may have been done, to allow for emergency work."""


class Delivery(Protocol):
    """The delivery and review state of one documentation item."""

    @property
    def status(self) -> ItemStatus: ...
    @property
    def text(self) -> str: ...
    @property
    def written_by(self) -> dict[str, str]: ...
    @property
    def document_ids(self) -> list[str]: ...
    @property
    def taken(self) -> list[TakenAt]: ...
    @property
    def delivered_at(self) -> datetime | None: ...
    @property
    def delivered_by(self) -> PersonRef | None: ...
    @property
    def reason(self) -> str: ...
    @property
    def checked_at(self) -> datetime | None: ...
    @property
    def checked_by(self) -> PersonRef | None: ...


def own_conditions(conditions: Sequence[str], decision: int) -> dict[str, str]:
    """Return conditions by item. The decision's number separates them from superseded ones."""
    return {f"condition_{decision}_{at}": text for at, text in enumerate(conditions, 1)}


def added_conditions(effects: Iterable[CaseEffect]) -> dict[str, str]:
    """Return those of dispensations and revisions. A changed one must be documented anew."""
    texts = (text for effect in effects for text in effect.conditions)
    return {f"condition_0_{crc32(text.encode())}": text for text in texts}


def list_items(
    parts: Iterable[DocumentationPart],
    conditions: Mapping[str, str],
    deliveries: Mapping[str, Delivery],
) -> list[ChecklistItem]:
    """Build a case's checklist: documentation items, then decision conditions, each with its
    delivery state.
    """
    items = [
        ChecklistItem(
            item=part.code,
            label=part.label,
            help=part.help,
            kind=part.kind,
            required=part.required,
            on_site=part.on_site,
        )
        for part in parts
    ]
    items += [
        ChecklistItem(
            item=item,
            label={"nb": condition, "nn": condition, "en": condition},
            condition=True,
        )
        for item, condition in conditions.items()
    ]
    return [_with_delivery(item, deliveries.get(item.item)) for item in items]


def _with_delivery(item: ChecklistItem, delivery: Delivery | None) -> ChecklistItem:
    if delivery is None:
        return item
    was_approved = delivery.status == "delivered" and delivery.checked_by is not None
    return item.model_copy(
        update={
            "status": delivery.status,
            "text": delivery.text,
            "written_by": delivery.written_by,
            "document_ids": delivery.document_ids,
            "taken": delivery.taken,
            "delivered_at": delivery.delivered_at,
            "delivered_by": delivery.delivered_by,
            "reason": delivery.reason,
            "checked_at": delivery.checked_at,
            "checked_by": None if was_approved else delivery.checked_by,
            "was_approved": was_approved,
        }
    )


def ensure_day_of_work(day: date, today: date, case_begun_at: datetime, field: str) -> None:
    """Validate a work date.

    Raises DateAhead if it is in the future, InvalidRequest if it is long before the case.
    """
    if day > today:
        raise DateAhead(errors=[FieldError(field=field, code="date_ahead")])
    if day < (case_begun_at - MAX_WORK_BEFORE_CASE).date():
        raise InvalidRequest(errors=[FieldError(field=field, code="before_case")])


def documentation_due(completed_on: date, reported_on: date, terms: WorkTerms) -> datetime:
    """Return the deadline for the final documentation, moved to a working day.

    If completion is reported late, the firm still gets a minimum number of working days.
    """
    last = push_to_working_day(add_weeks(completed_on, terms.documentation_weeks))
    return end_of_day(max(last, add_working_days(reported_on, MIN_WORKING_DAYS)))
