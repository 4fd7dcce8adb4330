"""The report as labelled rows, which the page, its charts and the CSV file share."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date, timedelta

from pydantic import BaseModel

from gateway.features.reports.report import HandlingTimesReport
from gateway.platform.texts import texts
from services.cases.contract.types.enums import Figure
from services.cases.contract.types.reports import BacklogOfAge, MonthFigures, PeriodFigures
from services.chassis.i18n import Language
from services.chassis.norway import add_months
from services.notify.contract.types.incident_summary import IncidentFigures

SHARE = "within_deadline_share"
MEASURES = (
    *("received", "answered", "unanswered", "median_days", "p90_days"),
    *("utility_median_days", "utility_p90_days", "utility_mean_days", "firm_mean_days"),
    *("within_deadline", "after_deadline", SHARE),
    *("cases", "with_utility", "overdue", "with_firm", "oldest_days"),
    *("placed", "urgent", "carried_out", "open", "called_off", "wasted_trips"),
    *("median_days_to_work", "incidents", "median_minutes_to_taken", "p90_minutes_to_taken"),
    *("median_minutes_to_water_off", "median_minutes_without_water", "mean_days", "in_stage"),
)
"""The report's figures, by their names in the API."""
FIGURE_OF_MEASURE: dict[str, Figure] = {
    "received": "received",
    "answered": "answered",
    "cases": "backlog",
}
"""The measures that link to their cases, with the list's filter."""
GROUPS = ("month", "type", "age", "zone", "person", "order", "incident_month", "severity", "stage")
NO_ZONE = ("", "fordeling")


@dataclass(frozen=True)
class Row:
    """A label with its figures. The share is in percent."""

    label: str
    values: Mapping[str, float | None]
    month: date | None = None
    scope: Mapping[str, str | date] | None = None
    """The list filters that select the row's cases; None if a list cannot."""


@dataclass(frozen=True)
class Table:
    """The rows of one group, and the figures of them all."""

    rows: list[Row]
    total: Row | None = None


def tables_of(report: HandlingTimesReport, language: Language) -> dict[str, Table]:
    """Return a table for each group but stages. Those of incidents are omitted if unavailable."""
    say, backlog = texts().bound(language), report.backlog
    period, today = {"since": report.since, "until": report.until}, {"until": backlog.on}
    handled = _row(say("report.total"), report.total, period)
    waiting = _row(say("report.total"), backlog.total, today)
    types = [
        _row(each.type_title[language], each, {**period, "type": each.type})
        for each in report.by_type
    ]
    zones = [
        _row(
            say("report.no_zone") if each.id in NO_ZONE else each.name or each.id,
            each,
            {**today, "zone": each.id} if each.id else None,
        )
        for each in backlog.by_zone
    ]
    people = [
        _row(
            each.name or say("report.erased" if each.id else "report.unassigned"),
            each,
            {**today, "assignee": each.id or "none"},
        )
        for each in backlog.by_person
    ]
    return {
        "month": Table([_handled_in_month(report, each) for each in report.by_month], handled),
        "type": Table(types, handled),
        "age": Table([_row(_age(each, language), each) for each in backlog.by_age], waiting),
        "zone": Table(zones, waiting),
        "person": Table(people, waiting),
        "order": Table([_row(each.label[language], each) for each in report.orders]),
        **_incident_tables(report, language),
    }


def stages_of(period: PeriodFigures, language: Language) -> Table:
    """Return the table of a period's stages."""
    say = texts().bound(language)
    rows = [
        Row(say(f"report.figure.{x.stage}"), {"mean_days": x.mean_days, "in_stage": x.cases})
        for x in period.stages
    ]
    total = {"mean_days": period.mean_days, "in_stage": period.answered}
    return Table(rows, Row(say("report.total"), total))


def _handled_in_month(report: HandlingTimesReport, figures: MonthFigures) -> Row:
    first, last = figures.month, add_months(figures.month, 1) - timedelta(days=1)
    scope = {"since": max(first, report.since), "until": min(last, report.until)}
    return replace(_month_row(first, figures), scope=scope)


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


def _row(label: str, figures: BaseModel, scope: Mapping[str, str | date] | None = None) -> Row:
    values = {name: value for name, value in figures if name in MEASURES}
    if values.get(SHARE):
        values[SHARE] = round(100 * values[SHARE], 2)
    return Row(label, values, scope=scope)


def _month_row(month: date, figures: BaseModel) -> Row:
    return replace(_row(f"{month:%Y-%m}", figures), month=month)


def _age(ages: BacklogOfAge, language: Language) -> str:
    say = texts().bound(language)
    if ages.to_days is None:
        return say("report.older", days=ages.from_days - 1)
    return say("report.aged", first=ages.from_days, last=ages.to_days)
