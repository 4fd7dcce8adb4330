"""Warnings about the meter numbers and readings in a form."""

from __future__ import annotations

from collections.abc import Iterator

from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.form_check import Values
from services.cases.catalogue.warnings import (
    NEW_METER,
    OLD_METER,
    removes_old_meter,
    returns_old_meter,
    warning,
)
from services.cases.contract.types.forms import AnswerWarning, WarningCode
from services.cases.contract.types.meters import meter_key
from services.cases.domain.deadlines import local_day
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.meters import register, reports, store
from services.cases.meters.rows import number_fault
from services.cases.meters.rules import BOOKED_WITHIN, Meter, highest_plausible
from services.cases.meters.swaps import DAY_OF_WORK, DOUBTED, asked_fields, reading_of
from services.cases.store import cases, identity
from services.chassis.norway.same_place import Place

MOST_ON_DIAL = 99_999
"""A meter up to DN 25 has five digits for cubic metres; the red ones after them are litres."""
MOST_WHEN_NEW = 100
_SMALL_SIZES = (None, "dn20", "dn25")


def about_meters(case: GuardedCase, *, is_reported_now: bool = False) -> list[AnswerWarning]:
    """Return every doubt about the meters at once, with at most one for each field.

    The register changes, so an accepted case is compared with it only when it reports something,
    and until staff have checked a doubt about that.
    """
    shown = case.type.answers(case.row.form)
    if shown.keys().isdisjoint((OLD_METER, NEW_METER)):
        return list(_properties(case))  # the new meter's number may be sent later
    is_current = is_reported_now or case.row.status in {"draft", *BEING_HANDLED}
    is_current |= bool(DOUBTED.get(case.row))
    found: dict[str, AnswerWarning] = {}
    for each in (
        *_numbers(case, shown),
        *_against_cases(case, shown),
        *(_against_register(case, shown) if is_current else ()),
        *_readings(case, shown),
        *_properties(case),
    ):
        found.setdefault(each.field, each)
    return list(found.values())


def _numbers(case: GuardedCase, shown: Values) -> Iterator[AnswerWarning]:
    for field in (OLD_METER, NEW_METER):
        if meter_key(number := str(shown.get(field, ""))) and number_fault(number):
            yield warning(case.type, field, "meter_number_unclear", number)


def _against_cases(case: GuardedCase, shown: Values) -> Iterator[AnswerWarning]:
    """Question numbers that an earlier case reported. Removing a fitted meter is normal."""
    session = case.work.session
    old, new = str(shown.get(OLD_METER, "")), str(shown.get(NEW_METER, ""))
    if old and removes_old_meter(shown) and not returns_old_meter(shown):
        report = reports.find_last_report(session, case.row, old)
        if report and not report.fitted:
            yield _already_reported(case, OLD_METER, old, report)
    if meter_key(old) and meter_key(old) == meter_key(new):
        yield warning(case.type, NEW_METER, "meter_same", new)
    elif new and (report := reports.find_last_report(session, case.row, new)):
        yield _already_reported(case, NEW_METER, new, report)


def _against_register(case: GuardedCase, shown: Values) -> Iterator[AnswerWarning]:
    """Question the numbers and the old reading, without revealing the register's."""
    session, utility = case.work.session, case.row.utility
    if case.by_firm and not case.actor.firm_approved:
        return
    old, new = str(shown.get(OLD_METER, "")), str(shown.get(NEW_METER, ""))
    places = [Place.of(each) for each in case.type.properties(case.row.form)[:1]]
    keys = meter_key(old), meter_key(new)
    found = register.list_near(session, utility, places, keys, without_case=case.row.number)
    if not (found and places and identity.uses(session, utility, "meters")):
        return
    in_use = {each.key for each in found if not each.removed_on}
    ever_there = [each for each in found if any(map(each.place.may_be, places))]
    there = {each.key: each for each in ever_there if each.key in in_use}
    # Where nothing was imported, the one meter that a swap added says nothing of its neighbours.
    is_complete = any(each.is_imported for each in ever_there)
    others = [each for each in there.values() if is_complete and each.key != meter_key(new)]
    if meter_key(new) in in_use:
        yield warning(case.type, NEW_METER, "meter_in_use", new)
    expected = {each.key for each in ever_there} if returns_old_meter(shown) else there
    if old and meter_key(old) not in expected and (others or meter_key(old) in in_use):
        yield warning(case.type, OLD_METER, "meter_unknown", old)
    if any(_was_removed_earlier(case, shown, x) for x in found if x.key == meter_key(old)):
        yield warning(case.type, OLD_METER, "meter_removed", old)
    if new and others and OLD_METER not in asked_fields(case):
        yield warning(case.type, NEW_METER, "meter_exists", new)
    only = others[0] if len(others) == 1 else None  # the number may be mistyped
    meter = next((each for each in ever_there if each.key == meter_key(old)), only)
    reading = reading_of(shown, "old")
    if meter and reading is not None and (code := _compared(case, meter, reading)):
        yield warning(case.type, "old_meter_reading", code, f"{reading:.10g}")
    day = shown.get(DAY_OF_WORK)
    if meter and meter.read_on and isinstance(day, str):
        earliest = meter.read_on - BOOKED_WITHIN if meter.removed_on else meter.read_on
        if day < earliest.isoformat():
            yield warning(case.type, DAY_OF_WORK, "done_before_reading", day)


def _was_removed_earlier(case: GuardedCase, shown: Values, meter: Meter) -> bool:
    """Return whether the register's removal is too early to be billing's date of this job."""
    if not meter.removed_on or returns_old_meter(shown):
        return False
    sent_on = local_day(case.row.submitted_at or case.work.now)
    return (meter.removed_on + BOOKED_WITHIN).isoformat() < str(shown.get(DAY_OF_WORK) or sent_on)


def _compared(case: GuardedCase, meter: Meter, reading: float) -> WarningCode | None:
    if meter.reading is None:
        return None
    if case.by_firm and not store.may_compare(case.work, meter.key, meter.reading, reading):
        return "reading_unchecked"
    if reading < int(meter.reading):  # fitters omit the litres
        return "reading_too_low"
    return (
        "reading_too_high" if reading > highest_plausible(meter, local_day(case.work.now)) else None
    )


def _readings(case: GuardedCase, shown: Values) -> Iterator[AnswerWarning]:
    old, new = reading_of(shown, "old") or 0, reading_of(shown, "new") or 0
    if old > MOST_ON_DIAL and shown.get("meter_size") in _SMALL_SIZES:
        yield warning(case.type, "old_meter_reading", "reading_too_high", f"{old:.10g}")
    if new > MOST_WHEN_NEW and NEW_METER in shown:
        yield warning(case.type, "new_meter_reading", "reading_not_new", f"{new:.10g}")


def _properties(case: GuardedCase) -> Iterator[AnswerWarning]:
    if not asked_fields(case):
        return
    places = case.type.properties(case.type.visible(case.row.form))
    if len(places) > 1:
        first = places[0].address or places[0].plot
        yield warning(case.type, "properties", "meter_on_first_property", first)


def _already_reported(
    case: GuardedCase, field: str, number: str, report: reports.MeterReport
) -> AnswerWarning:
    """Build the warning, naming the earlier case only if the actor may see it."""
    code: WarningCode = "meter_fitted" if report.fitted else "meter_removed"
    earlier = cases.find(case.work, report.case.id)
    return warning(case.type, field, code, number, earlier.ref if earlier else None)
