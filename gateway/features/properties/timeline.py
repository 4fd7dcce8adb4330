"""Merges a property's cases, meters, separators, orders, surveys and incidents by time."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Literal

from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import CaseLink
from services.cases.contract.types.properties import PropertyCase, PropertyHistory
from services.chassis.messages import Message
from services.chassis.norway import start_of_day
from services.notify.contract.types.property_incidents import PropertyIncident

PropertyEventKind = Literal[
    "submitted", "decided", "started", "completed", "transferred", "meter_fitted", "meter_removed",
    "separator_duty", "order", "survey", "incident",
]  # fmt: skip
METER_KINDS: dict[str, PropertyEventKind] = {"fitted": "meter_fitted", "removed": "meter_removed"}


class PropertyEvent(Message):
    """An entry in a property's timeline."""

    at: datetime
    """For an order, its scheduled time, which may be in the future."""
    kind: PropertyEventKind
    title: Texts | None = None
    """The case type, kind of order or permit obligation."""
    text: str = ""
    """The meter number, or the incident's location."""
    case: CaseLink | None = None
    order_id: str | None = None
    incident: str | None = None
    """The incident's reference."""


def timeline(
    history: PropertyHistory, incidents: Sequence[PropertyIncident]
) -> list[PropertyEvent]:
    """Return the property's events, latest first."""
    events = [*_of_equipment(history), *_of_work(history)]
    events += [event for case in history.cases for event in _of_case(case)]
    events += [
        PropertyEvent(
            at=each.reported_at, kind="incident", text=each.place, incident=each.reference
        )
        for each in incidents
    ]
    return sorted(events, key=lambda event: event.at, reverse=True)


def _of_case(case: PropertyCase) -> Iterator[PropertyEvent]:
    link = CaseLink(case_id=case.case_id, number=case.number)
    completed = start_of_day(case.completed_on) if case.completed_on else None
    if completed and case.started_at:  # only the day is known, and it may be the day of the start
        completed = max(completed, case.started_at)
    times: dict[PropertyEventKind, datetime | None] = {
        "transferred": case.former_until,
        "completed": completed,
        "started": case.started_at,
        "decided": case.decided_at,
        "submitted": case.submitted_at,
    }
    for kind, at in times.items():
        if at:
            yield PropertyEvent(at=at, kind=kind, title=case.type_title, case=link)


def _of_equipment(history: PropertyHistory) -> Iterator[PropertyEvent]:
    for meter in history.meters:
        for report in meter.reports:
            if kind := METER_KINDS.get(report.event):
                yield PropertyEvent(at=report.at, kind=kind, text=meter.number, case=report.case)
    for separator in history.separators:
        for duty in separator.duties:
            if at := duty.answered_at:
                yield PropertyEvent(
                    at=at, kind="separator_duty", title=duty.label, case=separator.case
                )


def _of_work(history: PropertyHistory) -> Iterator[PropertyEvent]:
    for order in history.orders:
        yield PropertyEvent(
            at=order.starts_at or order.created_at,
            kind="order",
            title=order.kind_title,
            case=order.case,
            order_id=order.order_id,
        )
    for survey in history.surveys:
        yield PropertyEvent(at=survey.delivered_at, kind="survey", case=survey.case)
