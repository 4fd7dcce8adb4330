"""Warnings about a case's answers: reported meter numbers, past plans and distant coordinates."""

from __future__ import annotations

from collections.abc import Collection

from services.cases.case.coordinates import find_distant
from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.warnings import (
    NEW_METER,
    OLD_METER,
    passed_dates,
    removes_old_meter,
    warning,
)
from services.cases.contract.errors import WarningsUnconfirmed
from services.cases.contract.types.forms import AnswerWarning, WarningCode
from services.cases.domain.deadlines import local_day
from services.cases.store import cases, meters
from services.chassis.messages import FieldError


def find_all(case: GuardedCase) -> list[AnswerWarning]:
    """Return a draft's warnings. An application after emergency work may have past dates."""
    row, today = case.row, local_day(case.work.now)
    dates = [] if row.origin.is_after_the_work else passed_dates(case.type, row.form, today)
    return [*about_meters(case), *dates, *find_distant(case)]


def ensure_confirmed(case: GuardedCase, keys: Collection[str]) -> None:
    """Raise WarningsUnconfirmed if the draft has a warning whose key is not in `keys`."""
    errors = [
        FieldError(field=each.field, code=each.code, facts={"key": each.key, "value": each.value})
        for each in find_all(case)
        if each.key not in keys
    ]
    if errors:
        raise WarningsUnconfirmed(errors=errors)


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
        report = meters.find_last_report(session, case.row, old)
        if report and not report.fitted:
            found.append(_already_reported(case, OLD_METER, old, report))
    if old and new and meters.is_same_meter(session, old, new):
        found.append(warning(case.type, NEW_METER, "meter_same", new))
    elif new and (report := meters.find_last_report(session, case.row, new)):
        found.append(_already_reported(case, NEW_METER, new, report))
    return found


def _already_reported(
    case: GuardedCase, field: str, number: str, report: meters.MeterReport
) -> AnswerWarning:
    """Build the warning, naming the earlier case only if the actor may see it."""
    code: WarningCode = "meter_fitted" if report.fitted else "meter_removed"
    earlier = cases.find(case.work, report.case.id)
    return warning(case.type, field, code, number, earlier.ref if earlier else None)
