"""A finished job's lines for billing and its facts. The caller holds the lock of `register`."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.cases.case import changes
from services.cases.contract.types.meters import MeterSwapView, meter_key
from services.cases.domain.deadlines import local_day
from services.cases.meters import register
from services.cases.meters.model import MeterFact, MeterJob, MeterSwap
from services.cases.meters.rules import Fact, derive
from services.cases.model import Case
from services.chassis.db.work import Work
from services.chassis.ids import derived_id
from services.chassis.norway.cadastre import MAX_ADDRESS
from services.chassis.norway.same_place import Place

SAME_JOB_WITHIN = timedelta(days=60)
_JOBS = select(Case, MeterJob).join(MeterJob, MeterJob.case_id == Case.id).order_by(Case.number)


def set_line(
    work: Work,
    row: Case,
    job: MeterJob,
    line: MeterSwapView | None,
    *,
    even_if_repeated: bool = False,
) -> None:
    """Replace what a job says. A line that another case has billed is held back meanwhile."""
    before = job.line
    if before and line and before == line.model_copy(update={"swap_id": before.swap_id}):
        if job.repeats:
            _bill(work, row, job, even_if_repeated=even_if_repeated)
        return
    if before and not job.repeats:
        _reverse(work, row)
    job.line, job.repeats = line, ""
    _bill(work, row, job, even_if_repeated=even_if_repeated)
    if before:
        _release_repeats(work, row, None if line else before)


def _bill(work: Work, row: Case, job: MeterJob, *, even_if_repeated: bool = False) -> None:
    """Give the job its line, and the register its facts, unless it repeats another job."""
    if job.line is None:
        return
    job.repeats = "" if even_if_repeated else _find_billed(work.session, row, job.line)
    job.is_waiting = bool(job.repeats)
    if not job.repeats:
        line = _with_flat_of_old_meter(work.session, row.utility, job.line)
        _append(work, row, line)
        facts = _facts_of(line, local_day(work.now))
        register.record(work.session, row.utility, facts, row.number or "")


def _with_flat_of_old_meter(session: Session, utility: str, line: MeterSwapView) -> MeterSwapView:
    """Add the flat and section that the register has, unless the case names them."""
    place = Place.of(line.property)
    for facts in register.facts_of(session, utility, _meters(line)[:1]).values():
        if place.may_be(registered := derive(facts).place):
            place = place.completed_by(registered)
    narrowed = {"address": place.address[:MAX_ADDRESS], "snr": place.snr}
    return line.model_copy(update={"property": line.property.model_copy(update=narrowed)})


def _reverse(work: Work, row: Case) -> None:
    """Reverse the case's last line."""
    line = list_lines(work.session, row.id)[-1]
    _append(work, row, reversal_of(line))
    register.withdraw(work.session, row.utility, _meters(line), MeterFact.case_number == row.number)


def _release_repeats(work: Work, row: Case, undone: MeterSwapView | None) -> None:
    """List the jobs that no longer repeat a line. One that is identical to `undone` is billed."""
    held = _JOBS.where(MeterJob.utility == row.utility, MeterJob.repeats == row.number)
    for other_row, job in work.session.execute(held).all():
        if job.line and (billed := _find_billed(work.session, other_row, job.line)):
            job.repeats = billed
        elif job.line and job.is_waiting and undone and _is_identical(job.line, undone):
            _bill(work, other_row, job)
        else:
            job.line, job.repeats, job.is_waiting = None, "", True


def _find_billed(session: Session, row: Case, line: MeterSwapView) -> str:
    """Return the number of another case whose billed job this line repeats, if any."""
    reported = select(MeterFact.case_number).where(
        MeterFact.utility == row.utility, MeterFact.key.in_(_meters(line))
    )
    others = _JOBS.where(Case.utility == row.utility, Case.number.in_(reported), Case.id != row.id)
    jobs = session.execute(others)
    return next((x.number or "" for x, job in jobs if job.line and _repeats(line, job.line)), "")


def _repeats(line: MeterSwapView, other: MeterSwapView) -> bool:
    """Return whether both meters are the same, or one is, on the same plot or at the same house.

    The same new meter counts only at about the same time, since a meter may be used again.
    """
    same = [
        bool(own) and own == its for own, its in zip(_meters(line), _meters(other), strict=True)
    ]
    is_near = same[0] or abs(line.done_on - other.done_on) <= SAME_JOB_WITHIN
    own, its = Place.of(line.property), Place.of(other.property)
    is_here = line.property.plot == other.property.plot or own.street.shares_house(its.street)
    return all(same) or (any(same) and is_near and is_here)


def _meters(line: MeterSwapView) -> tuple[str, str]:
    return meter_key(line.old_number), meter_key(line.new_number)


def _is_identical(line: MeterSwapView, other: MeterSwapView) -> bool:
    own, its = (
        (*_meters(x), x.old_reading, x.new_reading or 0, x.done_on, x.stops_fees)
        for x in (line, other)
    )
    return own == its and Place.of(line.property).may_be(Place.of(other.property))


def list_lines(session: Session, case_id: str) -> Sequence[MeterSwapView]:
    lines = select(MeterSwap.line).filter_by(case_id=case_id).order_by(MeterSwap.position)
    return session.scalars(lines).all()


def reversal_of(line: MeterSwapView) -> MeterSwapView:
    return line.model_copy(update={"reverses": line.swap_id})


def add_line(session: Session, utility: str, case_id: str, line: MeterSwapView) -> None:
    """Add a line. Its id follows from its content, so it is the same after a restore."""
    position = len(list_lines(session, case_id))
    swap_id = derived_id(case_id, position, line.model_dump_json(exclude={"swap_id"}))
    line = line.model_copy(update={"swap_id": swap_id})
    session.add(MeterSwap(case_id=case_id, position=position, utility=utility, line=line))
    session.flush()  # a flush of several lines would number them by case


def _append(work: Work, row: Case, line: MeterSwapView) -> None:
    add_line(work.session, row.utility, row.id, line)
    changes.record_for_utility(
        work, row, "case.meter_swap_undone" if line.reverses else "case.meter_swapped"
    )


def _facts_of(line: MeterSwapView, today: date) -> list[Fact]:
    """Return the removal and the fitting. A meter that replaces itself stays in use."""
    place, day = Place.of(line.property), line.done_on
    old, new = _meters(line)
    is_refitted = old == new and line.new_reading is None
    at_fitting = line.old_reading if is_refitted else line.new_reading
    facts = (
        Fact(old, line.old_number, "removed", place, line.old_reading, day, day, today),
        Fact(new, line.new_number, "fitted", place, at_fitting, day, None, today),
    )
    return list({each.key: each for each in facts if each.key}.values())
