"""The report as CSV: one of its tables, or all of them below one another."""

from __future__ import annotations

from gateway.features.reports.report import HandlingTimesReport
from gateway.features.reports.sections import Section
from gateway.features.reports.tables import MEASURES, stages_of, tables_of
from gateway.platform.formats.spreadsheet import BOM, lines
from gateway.platform.rpc import ServiceUnavailable
from gateway.platform.texts import texts
from services.chassis.i18n import Language

BACKLOG_GROUPS = ("age", "zone", "person")


def as_csv(report: HandlingTimesReport, language: Language) -> str:
    """Return the file. Figures that do not apply to a row are empty, and decimals have a comma."""
    say = texts().bound(language)
    header = [say("report.table"), say("report.row"), say("counts.since"), say("counts.until")]
    rows = [header + [say(f"report.measure.{name}") for name in MEASURES]]
    today, period = (report.backlog.on, report.backlog.on), (report.since, report.until)
    tables = [
        (group, table, today if group in BACKLOG_GROUPS else period)
        for group, table in tables_of(report, language).items()
    ]
    tables += [("stage", stages_of(x, language), (x.since, x.until)) for x in report.periods]
    for group, table, days in tables:
        rows += [
            [say(f"report.group.{group}"), row.label, *(day.isoformat() for day in days)]
            + [_number(row.values.get(name)) for name in MEASURES]
            for row in (*table.rows, table.total)
            if row
        ]
    if report.incidents is None and not report.training:
        note = [say("report.group.incident_month"), say("report.incidents_unavailable")]
        rows.append(note + [""] * (len(rows[0]) - len(note)))
    return BOM + lines(rows)


def section_as_csv(report: HandlingTimesReport, section: Section, language: Language) -> str:
    """Return one table as on the page, without the total, so that it can be charted."""
    say = texts().bound(language)
    table = tables_of(report, language).get(section.group)
    if table is None and not report.training:
        raise ServiceUnavailable("notify")
    header = [say(f"report.measure.{name}") for name in section.columns]
    rows = [
        [row.label, *(_number(row.values.get(name)) for name in section.columns)]
        for row in (table.rows if table else [])
    ]
    return BOM + lines([[say(f"report.heading.{section.group}"), *header], *rows])


def _number(value: float | None) -> str:
    return "" if value is None else str(value).removesuffix(".0").replace(".", ",")
