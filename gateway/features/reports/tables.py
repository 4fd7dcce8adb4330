"""The report as labelled rows, which the page, its charts and the CSV file share."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from pydantic import BaseModel

from gateway.features.reports.report import HandlingTimesReport
from gateway.platform.texts import texts
from services.cases.contract.types.reports import BacklogOfAge
from services.chassis.i18n import Language
from services.notify.contract.types.incident_summary import IncidentFigures

SHARE = "within_deadline_share"
MEASURES = (
    *("received", "answered", "unanswered", "median_days", "p90_days"),
    *("utility_median_days", "utility_p90_days", "utility_mean_days", "firm_mean_days"),
    *("within_deadline", "after_deadline", SHARE),
    *("cases", "with_utility", "overdue", "with_firm", "oldest_days"),
    *("placed", "urgent", "carried_out", "open", "called_off", "wasted_trips"),
    *("median_days_to_work", "incidents", "median_minutes_to_taken", "p90_minutes_to_taken"),
)
"""The report's figures, by their names in the API."""
GROUPS = ("month", "type", "age", "zone", "person", "order", "incident_month", "severity")
NO_ZONE = ("", "fordeling")


@dataclass(frozen=True)
class Row:
    """A label with its figures. The share is in percent."""

    label: str
    values: Mapping[str, float | None]
    month: date | None = None


@dataclass(frozen=True)
class Table:
    """The rows of one group, and the figures of them all."""

    rows: list[Row]
    total: Row | None = None


def tables_of(report: HandlingTimesReport, language: Language) -> dict[str, Table]:
    """Return a table for each of `GROUPS`, except those of incidents if they are unavailable."""
    say, backlog = texts().bound(language), report.backlog
    handled, waiting = (_row(say("report.total"), each) for each in (report.total, backlog.total))
    zones = [
        _row(say("report.no_zone") if each.id in NO_ZONE else each.name or each.id, each)
        for each in backlog.by_zone
    ]
    people = [
        _row(each.name or say("report.erased" if each.id else "report.unassigned"), each)
        for each in backlog.by_person
    ]
    return {
        "month": Table([_month_row(each.month, each) for each in report.by_month], handled),
        "type": Table([_row(each.type_title[language], each) for each in report.by_type], handled),
        "age": Table([_row(_age(each, language), each) for each in backlog.by_age], waiting),
        "zone": Table(zones, waiting),
        "person": Table(people, waiting),
        "order": Table([_row(each.label[language], each) for each in report.orders]),
        **_incident_tables(report, language),
    }


def _incident_tables(report: HandlingTimesReport, language: Language) -> dict[str, Table]:
    if report.incidents is None:
        return {}
    say = texts().bound(language)
    total = _row(say("report.total"), report.incidents.total)
    found = {each.month: each for each in report.incidents.by_month}
    none = IncidentFigures(incidents=0, median_minutes_to_taken=None, p90_minutes_to_taken=None)
    months = [_month_row(each.month, found.get(each.month, none)) for each in report.by_month]
    severities = [
        _row(say(f"severity.{each.severity}"), each) for each in report.incidents.by_severity
    ]
    return {"incident_month": Table(months, total), "severity": Table(severities, total)}


def _row(label: str, figures: BaseModel, month: date | None = None) -> Row:
    values = {name: value for name, value in figures if name in MEASURES}
    if values.get(SHARE):
        values[SHARE] = round(100 * values[SHARE], 2)
    return Row(label, values, month)


def _month_row(month: date, figures: BaseModel) -> Row:
    return _row(f"{month:%Y-%m}", figures, month)


def _age(ages: BacklogOfAge, language: Language) -> str:
    say = texts().bound(language)
    if ages.to_days is None:
        return say("report.older", days=ages.from_days - 1)
    return say("report.aged", first=ages.from_days, last=ages.to_days)
