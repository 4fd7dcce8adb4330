"""A case's meter work: its lines for billing and its facts, in the case's transaction.

They are recorded also while the module is off, so that switching it loses nothing.
"""

from __future__ import annotations

from datetime import date
from typing import Literal

from sqlalchemy import select

from services.cases.case import changes, done_report
from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.form_check import Values, condition_holds
from services.cases.catalogue.warnings import NEW_METER, OLD_METER, removes_old_meter
from services.cases.contract.types.enums import Status
from services.cases.contract.types.meters import MeterSwapView, MeterWorkField, meter_key
from services.cases.domain.deadlines import local_day
from services.cases.domain.references import APPROVED
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.meters import register
from services.cases.meters.model import MeterFact, MeterJob, MeterSwap
from services.cases.meters.rules import Fact, Place
from services.chassis.ids import new_id

KIND = "meter_work"
"""The answer that says what is done. A case on paper may lack it."""
OLD: tuple[MeterWorkField, ...] = ("old_meter_number", "old_meter_reading")
NEW: tuple[MeterWorkField, ...] = ("new_meter_number", "new_meter_reading")


def asked_fields(case: GuardedCase) -> list[MeterWorkField]:
    """Return the fields about a meter that the case fits or removes. This runs no query."""
    fields = case.type.fields
    if OLD_METER not in fields and NEW_METER not in fields:
        return []
    shown = case.type.visible(case.row.form)
    is_unknown = (
        KIND in fields and KIND not in shown and condition_holds(fields[KIND].shown_when, shown)
    )
    return [
        name
        for name in (*(OLD if removes_old_meter(shown) else ()), *NEW)
        if name in fields and (is_unknown or condition_holds(fields[name].shown_when, shown))
    ]


def missing_answers(case: GuardedCase) -> list[MeterWorkField]:
    """Return what a line needs of the form. A number such as "ukjent" is none."""
    shown = case.type.visible(case.row.form)
    given = {
        "old_meter_number": meter_key(str(shown.get(OLD_METER, ""))),
        "old_meter_reading": reading_of(shown, "old") is not None,
        "new_meter_number": meter_key(str(shown.get(NEW_METER, ""))),
    }
    return [name for name in asked_fields(case) if not given.get(name, True)]


def reading_of(shown: Values, meter: Literal["old", "new"]) -> float | None:
    """Return a form's reading. A utility's own form may use the name for another type."""
    value = shown.get(f"{meter}_meter_reading")
    return value if isinstance(value, int | float) else None


def follow_status(case: GuardedCase, before: Status) -> None:
    """Record the job of an accepted case that has just closed, or undo that of a reopened one."""
    row, session = case.row, case.work.session
    is_reopened = before in ("closed", "appealed") and row.status in {*BEING_HANDLED, *APPROVED}
    was_accepted = before in APPROVED or (before == "appealed" and row.completed_on)
    if not ((is_reopened or (row.status == "closed" and was_accepted)) and asked_fields(case)):
        return
    job = session.get(MeterJob, row.id)
    if job and is_reopened:
        session.delete(job)
        session.flush()
        _replace_line(case, None)
    elif not (job or is_reopened):
        session.add(job := MeterJob(case_id=row.id, utility=row.utility, done_on=_done_on(case)))
        settle(case, job)


def settle(case: GuardedCase, job: MeterJob) -> None:
    """Give a finished job its line, or put it on the list of those that lack something."""
    shown, asked = case.type.visible(case.row.form), asked_fields(case)
    places = case.type.properties(shown)
    job.missing = [*missing_answers(case), *(() if job.done_on else ("done_on",))]
    job.is_waiting = bool(job.missing or not places)
    if job.done_on and not job.is_waiting:
        line = MeterSwapView(
            swap_id=new_id(),
            reverses=None,
            case_number=case.row.number or "",
            done_on=job.done_on,
            property=places[0],
            old_number=str(shown[OLD_METER]) if OLD_METER in asked else "",
            old_reading=reading_of(shown, "old"),
            new_number=str(shown.get(NEW_METER, "")),
            new_reading=reading_of(shown, "new"),
            size=str(shown.get("meter_size", "")),
        )
        _replace_line(case, line)


def _done_on(case: GuardedCase) -> date | None:
    """Return the day of the work: the form's, unless that was a plan, or else the reported one."""
    field, written = case.type.fields.get("fitted_on"), case.row.form.get("fitted_on")
    day = date.fromisoformat(written) if written and field and field.type == "date" else None
    return day if day and done_report.had_come(case, day) else case.row.completed_on


def _replace_line(case: GuardedCase, line: MeterSwapView | None) -> None:
    """Reverse the line that counts, unless it is the same, and add the new one."""
    row, session = case.row, case.work.session
    of_case = select(MeterSwap.line).filter_by(case_id=row.id).order_by(MeterSwap.position)
    earlier = session.scalars(of_case).all()
    counting = earlier[-1] if earlier and not earlier[-1].reverses else None
    if counting and line and counting == line.model_copy(update={"swap_id": counting.swap_id}):
        return
    reversal = counting and counting.model_copy(
        update={"swap_id": new_id(), "reverses": counting.swap_id}
    )
    register.lock(session, row.utility)
    for position, each in enumerate(filter(None, (reversal, line)), start=len(earlier)):
        session.add(MeterSwap(case_id=row.id, position=position, utility=row.utility, line=each))
        facts = _facts_of(each, local_day(case.work.now))
        keys = [fact.key for fact in facts]
        if each.reverses:
            register.withdraw(session, row.utility, keys, MeterFact.case_number == each.case_number)
        else:
            register.add(session, row.utility, facts, each.case_number)
        register.refresh(session, row.utility, keys)
        changes.record_for_utility(
            case.work, row, "case.meter_swap_undone" if each.reverses else "case.meter_swapped"
        )


def _facts_of(line: MeterSwapView, today: date) -> list[Fact]:
    """Return the removal and the fitting. A meter that replaces itself stays in use."""
    place, day = Place.of(line.property), line.done_on
    old, new = meter_key(line.old_number), meter_key(line.new_number)
    facts = (
        Fact(old, line.old_number, "removed", place, line.old_reading, day, day, today),
        Fact(new, line.new_number, "fitted", place, line.new_reading, day, None, today),
    )
    return list({each.key: each for each in facts if each.key}.values())
