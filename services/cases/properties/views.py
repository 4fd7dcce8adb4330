"""Builds the parts of a property's history from its cases."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy.orm import Session

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.orders import order_kinds
from services.cases.catalogue.warnings import NEW_METER, OLD_METER, removes_old_meter
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.map import LineString, Polygon
from services.cases.contract.types.parties import CaseLink
from services.cases.contract.types.properties import (
    MeterEvent,
    PropertyCase,
    PropertyDrawing,
    PropertyMeter,
    PropertyMeterReport,
    PropertyOrder,
    PropertySeparator,
    PropertySurvey,
    SeparatorDuty,
)
from services.cases.meters.reports import is_void
from services.cases.model import Case
from services.cases.properties import store

SEPARATOR_MAKE, SEPARATOR_SIZE = "separator_make", "separator_size"
SURVEY_KIND = "INNMALING"
"""The attachment type of as-built surveys."""


@dataclass(frozen=True)
class TypedCase:
    """A case on the property, with the version of its type."""

    row: Case
    meter_keys: dict[str, str | None]
    type: CaseType
    form: dict[str, Any]
    """The answers that the caller may see."""

    @property
    def link(self) -> CaseLink:
        """A reference to the case."""
        return CaseLink(case_id=self.row.id, number=self.row.number)

    @property
    def counts(self) -> bool:
        """Whether its answers describe the property: it is submitted, and not void."""
        return bool(self.row.submitted_at) and not is_void(self.row)


def case_of(row: Case) -> PropertyCase:
    """Return a visible case's summary."""
    return PropertyCase(
        case_id=row.id,
        noted=row.status == "approved" and row.case_class == "notice" and not row.has_decision,
        stage=row.stage,
        meaning=row.meaning,
        completed_on=row.completed_on,
        **_same_in_both(row),
    )


def former_case_of(snapshot: CaseView) -> PropertyCase:
    """Return the summary of a case as the firm last saw it before the transfer."""
    return PropertyCase(
        case_id=snapshot.case_id,
        noted=snapshot.noted,
        completed_on=snapshot.checklist.completed_on,
        former_until=snapshot.former_until,
        **_same_in_both(snapshot),
    )


def _same_in_both(case: Case | CaseView) -> dict[str, Any]:
    names = ("number", "type", "type_title", "title", "status", "firm", "applicant")
    times = ("created_at", "submitted_at", "started_at")
    decided_at = case.decision.decided_at if case.decision else None
    return {"decided_at": decided_at, **{name: getattr(case, name) for name in (*names, *times)}}


def meters(cases: Sequence[TypedCase]) -> list[PropertyMeter]:
    """Group the cases' meter reports by normalised number. `cases` has the newest first."""
    numbers: dict[str, str] = {}
    reports: dict[str, list[PropertyMeterReport]] = {}
    for case in cases:
        for key, number, report in _meter_reports(case):
            numbers.setdefault(key, number)
            reports.setdefault(key, []).append(report)
    return [
        PropertyMeter(number=numbers[key], state=_meter_state(found), reports=found)
        for key, found in reports.items()
    ]


def _meter_reports(case: TypedCase) -> Iterator[tuple[str, str, PropertyMeterReport]]:
    at = case.row.submitted_at
    if at is None or not case.counts or not any(case.meter_keys.values()):
        return
    shown = case.type.answers(case.form)
    events: dict[str, MeterEvent] = {
        NEW_METER: "fitted",
        OLD_METER: "removed" if removes_old_meter(shown) else "mentioned",
    }
    for field, key in reversed(case.meter_keys.items()):
        if key and field in shown:
            event = events.get(field, "mentioned")
            yield key, str(shown[field]), PropertyMeterReport(case=case.link, event=event, at=at)


def _meter_state(reports: Sequence[PropertyMeterReport]) -> MeterEvent:
    return next((each.event for each in reports if each.event != "mentioned"), "mentioned")


def separators(session: Session, cases: Sequence[TypedCase]) -> list[PropertySeparator]:
    """Return the separators whose permits are not replaced or ended, with their obligations."""
    in_use = [case for case in cases if case.row.stage not in ("replaced", "ended")]
    having = [case for case in in_use if case.counts and case.type.field(SEPARATOR_MAKE)]
    duties = store.list_duties(session, [case.row.id for case in having]) if having else ()
    return [
        PropertySeparator(
            case=case.link,
            type_title=case.row.type_title,
            status=case.row.status,
            make=str(case.type.answers(case.form).get(SEPARATOR_MAKE) or ""),
            size=case.type.answers(case.form).get(SEPARATOR_SIZE),
            duties=[
                SeparatorDuty(
                    label=duty.terms.label, due_at=duty.due_at, answered_at=duty.answered_at
                )
                for duty in duties
                if duty.case_id == case.row.id
            ],
        )
        for case in having
    ]


def orders(session: Session, cases: Sequence[TypedCase]) -> list[PropertyOrder]:
    links = {case.row.id: case.link for case in cases}
    return [
        PropertyOrder(
            order_id=row.id,
            number=row.number,
            case=links[row.case_id],
            kind=row.kind,
            kind_title=order_kinds()[row.kind].label,
            status=row.status,
            created_at=row.created_at,
            starts_at=row.starts_at,
        )
        for row in (store.list_orders(session, list(links)) if links else ())
    ]


def surveys(session: Session, cases: Sequence[TypedCase]) -> list[PropertySurvey]:
    """Return the surveys that were delivered as final documentation or attached to a form."""
    found = [*_delivered_surveys(session, cases), *_attached_surveys(cases)]
    return sorted(found, key=lambda survey: survey.delivered_at, reverse=True)


def _attached_surveys(cases: Sequence[TypedCase]) -> Iterator[PropertySurvey]:
    for case in cases:
        attached = case.type.attachments(case.form).items()
        files = [document_id for document_id, field in attached if field.kind == SURVEY_KIND]
        if files and (at := case.row.submitted_at):
            yield PropertySurvey(
                case=case.link, status="delivered", delivered_at=at, document_ids=files
            )


def _delivered_surveys(session: Session, cases: Sequence[TypedCase]) -> list[PropertySurvey]:
    links = {
        (case.row.id, part.code): case.link
        for case in cases
        if (terms := case.type.definition.work)
        for part in terms.documentation
        if part.kind == SURVEY_KIND
    }
    case_ids, items = {case_id for case_id, _ in links}, {item for _, item in links}
    return [
        PropertySurvey(
            case=links[row.case_id, row.item],
            status=row.status,
            delivered_at=row.delivered_at,
            document_ids=row.document_ids,
        )
        for row in (store.list_deliveries(session, case_ids, items) if links else ())
        if row.delivered_at and (row.case_id, row.item) in links
    ]


def drawings(cases: Sequence[TypedCase]) -> Iterator[PropertyDrawing]:
    """Yield the routes and areas of the cases that are not void."""
    for case in cases:
        for field, corners in case.type.drawings(case.form) if case.counts else ():
            path = [(corner.lon, corner.lat) for corner in corners]
            is_area = field.type == "area"
            shape = (
                Polygon(coordinates=[[*path, path[0]]]) if is_area else LineString(coordinates=path)
            )
            yield PropertyDrawing(case=case.link, label=field.label, geometry=shape)
