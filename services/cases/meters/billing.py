"""A finished job's lines for billing and its facts. The caller holds the lock of `register`."""

from __future__ import annotations

from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.cases.case import changes
from services.cases.contract.types.meters import MeterSwapView, meter_key
from services.cases.domain.deadlines import local_day
from services.cases.meters import register
from services.cases.meters.model import MeterFact, MeterJob, MeterSwap
from services.cases.meters.rules import Fact, Place
from services.cases.model import Case
from services.chassis.db.work import Work
from services.chassis.ids import new_id

SAME_JOB_WITHIN = timedelta(days=60)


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
    job.line = line
    _replace_facts(work, row, before, line)
    if before and not job.repeats:
        _append(
            work, row, before.model_copy(update={"swap_id": new_id(), "reverses": before.swap_id})
        )
    if line:
        _bill(work, row, job, even_if_repeated=even_if_repeated)
    for other_row, other in _same_jobs(work.session, row, before) if before else ():
        if other.repeats == row.number:
            _bill(work, other_row, other)


def _bill(work: Work, row: Case, job: MeterJob, *, even_if_repeated: bool = False) -> None:
    if job.line is None:
        return
    same = [] if even_if_repeated else _same_jobs(work.session, row, job.line)
    job.repeats = next((x.number or "" for x, other in same if not other.repeats), "")
    job.is_waiting = bool(job.repeats)
    if not job.repeats:
        _append(work, row, job.line)


def _same_jobs(session: Session, row: Case, line: MeterSwapView) -> list[tuple[Case, MeterJob]]:
    """Return other cases' jobs that remove or fit the same meter, there and about that time."""

    def meters(each: MeterSwapView) -> tuple[str, str]:
        return meter_key(each.old_number), meter_key(each.new_number)

    reported = select(MeterFact.case_number).where(
        MeterFact.utility == row.utility, MeterFact.key.in_(meters(line))
    )
    jobs = (
        select(Case, MeterJob)
        .join(MeterJob, MeterJob.case_id == Case.id)
        .where(Case.utility == row.utility, Case.number.in_(reported), Case.id != row.id)
        .order_by(Case.number)
    )
    return [
        (other, job)
        for other, job in session.execute(jobs)
        if job.line
        and any(own and own == its for own, its in zip(meters(line), meters(job.line), strict=True))
        and job.line.property.plot == line.property.plot
        and abs(job.line.done_on - line.done_on) <= SAME_JOB_WITHIN
    ]


def _append(work: Work, row: Case, line: MeterSwapView) -> None:
    position = len(work.session.scalars(select(MeterSwap.position).filter_by(case_id=row.id)).all())
    work.session.add(MeterSwap(case_id=row.id, position=position, utility=row.utility, line=line))
    changes.record_for_utility(
        work, row, "case.meter_swap_undone" if line.reverses else "case.meter_swapped"
    )


def _replace_facts(
    work: Work, row: Case, before: MeterSwapView | None, line: MeterSwapView | None
) -> None:
    session, number = work.session, row.number or ""
    old, new = (_facts_of(each, local_day(work.now)) if each else [] for each in (before, line))
    if old:
        register.withdraw(
            session, row.utility, [x.key for x in old], MeterFact.case_number == number
        )
    if new:
        register.add(session, row.utility, new, number)
    register.refresh(session, row.utility, {each.key for each in (*old, *new)})


def _facts_of(line: MeterSwapView, today: date) -> list[Fact]:
    """Return the removal and the fitting. A meter that replaces itself stays in use."""
    place, day = Place.of(line.property), line.done_on
    old, new = meter_key(line.old_number), meter_key(line.new_number)
    facts = (
        Fact(old, line.old_number, "removed", place, line.old_reading, day, day, today),
        Fact(new, line.new_number, "fitted", place, line.new_reading, day, None, today),
    )
    return list({each.key: each for each in facts if each.key}.values())
