"""What a case says about its meter work, and when that is a finished job.

A job is recorded also while the module is off, so that switching it loses nothing.
"""

from __future__ import annotations

from datetime import date
from typing import Literal

from pydantic import BaseModel

from services.cases.case.guarded import GuardedCase
from services.cases.case.plugins import PluginData
from services.cases.catalogue.form_check import Values, condition_holds, required
from services.cases.catalogue.warnings import NEW_METER, OLD_METER, removes_old_meter
from services.cases.contract.types.enums import Status
from services.cases.contract.types.meters import MeterSwapView, MeterWorkField
from services.cases.domain.deadlines import local_day
from services.cases.domain.references import APPROVED
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.meters import billing, register
from services.cases.meters.model import MeterJob
from services.cases.meters.rows import number_fault
from services.chassis.ids import new_id

KIND = "meter_work"
"""The answer that says what is done. A case on paper may lack it."""
DAY_OF_WORK = "done_on"
OLD: tuple[MeterWorkField, ...] = ("old_meter_number", "old_meter_reading")
NEW: tuple[MeterWorkField, ...] = ("new_meter_number", "new_meter_reading")


class MeterData(BaseModel):
    returned_reading: float | None = None
    """A different reading that was given when the meter was returned, until one is chosen."""
    is_cancelled: bool = False
    """Whether the report of completion was cancelled, so that the reading must be given again."""


CONFIRMED = PluginData("meters", MeterData)
"""Set once the old meter's reading has been given after the work, or cancelled."""


class Doubted(BaseModel):
    """The firm has confirmed a warning after acceptance, and staff have not checked it."""


DOUBTED = PluginData("meter_doubt", Doubted)


def asked_fields(case: GuardedCase) -> list[MeterWorkField]:
    """Return the roles about a meter that the case fits or removes. This runs no query."""
    kind, old_field = case.type, case.type.field(OLD_METER)
    if not (old_field or kind.field(NEW_METER)):
        return []
    shown = kind.visible(case.row.form)
    answers = kind.roles.read(shown)

    def is_shown(role: str) -> bool:
        field = kind.field(role)
        return field is not None and condition_holds(field.shown_when, shown)

    is_unknown = KIND not in answers and is_shown(KIND)
    asked = [x for x in (*OLD, *NEW) if is_shown(x) or (is_unknown and kind.field(x))]
    is_optional = old_field and not (is_unknown or required(old_field, shown))
    has_none = is_optional and answers.keys().isdisjoint(OLD)
    old = OLD if OLD_METER in asked and removes_old_meter(answers) and not has_none else ()
    new = NEW if NEW_METER in asked else ()  # a meter that is only moved has a reading too
    return [role for role in (*old, *new) if role in asked]


def stops_fees(case: GuardedCase) -> bool:
    return case.type.roles.read(case.row.form).get("stop_fees") is True


def concerns_billing(case: GuardedCase) -> bool:
    """Return whether the case fits or removes a meter, or stops the fees."""
    return bool(asked_fields(case)) or stops_fees(case)


def missing_answers(case: GuardedCase) -> list[MeterWorkField]:
    """Return what a line needs of the form. A number that the import would refuse is none."""
    shown = case.type.answers(case.row.form)
    given = {
        "old_meter_number": not number_fault(str(shown.get(OLD_METER, ""))),
        "old_meter_reading": reading_of(shown, "old") is not None,
        "new_meter_number": not number_fault(str(shown.get(NEW_METER, ""))),
    }
    return [name for name in asked_fields(case) if not given.get(name, True)]


def needs_reading(case: GuardedCase, done_on: date | None) -> bool:
    """Return whether the old meter's reading is contradicted, or may be from before the work."""
    row = case.row
    if given := CONFIRMED.get(row):
        return given.is_cancelled or given.returned_reading is not None
    if "old_meter_reading" not in asked_fields(case) or _day_in_form(case):
        return False
    return not (done_on and row.submitted_at and done_on < local_day(row.submitted_at))


def reading_of(shown: Values, meter: Literal["old", "new"]) -> float | None:
    reading: float | None = shown.get(f"{meter}_meter_reading")
    return reading


def follow_status(case: GuardedCase, before: Status) -> None:
    """Record the job of an accepted case that has just closed, or undo that of a reopened one."""
    row, session = case.row, case.work.session
    is_reopened = before in ("closed", "appealed") and row.status in {*BEING_HANDLED, *APPROVED}
    is_noted = before in BEING_HANDLED and row.lifecycle == "notice" and row.stage != "not_accepted"
    was_accepted = is_noted or before in APPROVED or (before == "appealed" and row.completed_on)
    if not ((is_reopened or (row.status == "closed" and was_accepted)) and concerns_billing(case)):
        return
    register.lock(session, row.utility)
    job = session.get(MeterJob, row.id)
    if job and is_reopened:
        billing.set_line(case.work, row, job, None)
        session.delete(job)
    elif not (job or is_reopened):
        job = MeterJob(case_id=row.id, utility=row.utility, missing=[], is_waiting=True)
        job.done_on = _day_in_form(case) or row.completed_on
        session.add(job)
        settle(case, job)


def compare_returned(case: GuardedCase) -> None:
    """Confirm or question the form's reading by the one given when the meter was returned."""
    row, now = case.row, case.work.now
    answered = (x for x in case.after_approval.duties if x.answered_at == now)
    returned = next((x.number for x in answered if x.terms.code == "meter_returned"), None)
    if returned is None or "old_meter_reading" not in asked_fields(case):
        return
    reported = reading_of(case.type.answers(row.form), "old")
    is_same = reported is not None and int(reported) == int(returned)  # fitters omit the litres
    CONFIRMED.set(row, MeterData(returned_reading=None if is_same else returned))
    register.lock(case.work.session, row.utility)
    job = case.work.session.get(MeterJob, row.id)
    if job and not job.repeats and (job.line or job.is_waiting):
        settle(case, job)


def settle(case: GuardedCase, job: MeterJob, *, even_if_repeated: bool = False) -> None:
    """Give a finished job its line, or put it on the list of those that lack something."""
    shown, asked = case.type.answers(case.row.form), asked_fields(case)
    places = case.type.properties(case.row.form)
    job.missing = [*missing_answers(case), *(() if job.done_on else ("done_on",))]
    if needs_reading(case, job.done_on) and "old_meter_reading" not in job.missing:
        job.missing = ["old_meter_reading", *job.missing]
    job.is_waiting = bool(job.missing or not places or DOUBTED.get(case.row))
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
            stops_fees=stops_fees(case),
            use="+".join([use] if isinstance(use := shown.get("meter_use", ""), str) else use),
        )
        billing.set_line(case.work, case.row, job, line, even_if_repeated=even_if_repeated)


def form_has_day(case: GuardedCase) -> bool:
    return DAY_OF_WORK in case.type.roles.read(case.row.form)


def _day_in_form(case: GuardedCase) -> date | None:
    """Return the form's day of the work, unless that was a plan."""
    day = case.type.roles.read(case.row.form).get(DAY_OF_WORK)
    return day if day and case.had_come(day := date.fromisoformat(day)) else None
