"""Warnings about the meter numbers and readings in a form."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.form_check import Values
from services.cases.catalogue.warnings import (
    NEW_METER,
    OLD_METER,
    removes_old_meter,
    warning,
)
from services.cases.contract.types.forms import AnswerWarning, WarningCode
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.meters import register, reports
from services.cases.meters.rules import meter_key
from services.cases.meters.swaps import reading_of
from services.cases.store import cases, identity


def about_meters(case: GuardedCase) -> list[AnswerWarning]:
    """Return warnings for meter numbers that an earlier case reported, or that are equal.

    Removing a meter that was last reported as fitted is normal, and gives no warning.
    """
    if case.row.form.keys().isdisjoint((OLD_METER, NEW_METER)):
        return []
    session, shown = case.work.session, case.type.visible(case.row.form)
    old, new = str(shown.get(OLD_METER, "")), str(shown.get(NEW_METER, ""))
    found = []
    if old and removes_old_meter(shown):
        report = reports.find_last_report(session, case.row, old)
        if report and not report.fitted:
            found.append(_already_reported(case, OLD_METER, old, report))
    if old and not found and case.row.status in {"draft", *BEING_HANDLED}:
        found += _against_register(case, shown, old)
    if meter_key(old) and meter_key(old) == meter_key(new):
        found.append(warning(case.type, NEW_METER, "meter_same", new))
    elif new and (report := reports.find_last_report(session, case.row, new)):
        found.append(_already_reported(case, NEW_METER, new, report))
    return found


def _against_register(case: GuardedCase, shown: Values, number: str) -> list[AnswerWarning]:
    """Question the old meter's number or reading, without revealing the register's."""
    session, utility = case.work.session, case.row.utility
    places = case.type.properties(shown)
    there = {x.key: x for place in places for x in register.list_at(session, utility, place)}
    may_know = not case.by_firm or case.actor.firm_approved
    if not (there and may_know and identity.uses(session, utility, "meters")):
        return []
    meter, reading = there.get(meter_key(number)), reading_of(shown, "old")
    if meter is None:
        return [warning(case.type, OLD_METER, "meter_unknown", number)]
    if reading is not None and reading < int(meter.reading or 0):  # fitters omit the litres
        return [warning(case.type, "old_meter_reading", "reading_too_low", f"{reading:.10g}")]
    return []


def _already_reported(
    case: GuardedCase, field: str, number: str, report: reports.MeterReport
) -> AnswerWarning:
    """Build the warning, naming the earlier case only if the actor may see it."""
    code: WarningCode = "meter_fitted" if report.fitted else "meter_removed"
    earlier = cases.find(case.work, report.case.id)
    return warning(case.type, field, code, number, earlier.ref if earlier else None)
