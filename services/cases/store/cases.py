"""Queries to find, lock and number cases, and to read their history."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import cache
from itertools import count
from typing import NamedTuple

from pydantic import BaseModel
from sqlalchemy import Select, Text, bindparam, exists, literal_column, select, update
from sqlalchemy.orm import Session

from services.cases.contract.errors import CaseLost, CaseNotFound
from services.cases.contract.types.enums import Status
from services.cases.contract.types.parties import CaseLink, ZoneView
from services.cases.domain.deadlines import local_day
from services.cases.domain.withheld import shown_to
from services.cases.model import Case, CaseDocument, CaseHistory, CaseNumber
from services.cases.store.access import (
    Side,
    access_level_of,
    parameters,
    side_of,
    visible,
    visible_to,
)
from services.chassis import ids
from services.chassis.db import restores
from services.chassis.db.planned import PLANNED, run_planned
from services.chassis.db.reads import IS_LOGGED, read_parameters, record_case_read
from services.chassis.db.work import Work, once_per_read
from services.chassis.messages import Actor

_ONE_OF_UTILITY = (
    select(Case)
    .where(Case.id == bindparam("case_id"), Case.utility == bindparam("utility"))
    .with_for_update()
)
_FIND_RELATED = """
SELECT EXISTS (SELECT FROM letter WHERE case_id = %(case_id)s),
    EXISTS (SELECT FROM case_party
        WHERE case_id = %(case_id)s AND state IN ('invited', 'active')),
    EXISTS (SELECT FROM case_message WHERE case_id = %(case_id)s),
    EXISTS (SELECT FROM freeze_exemption
        WHERE utility = %(utility)s AND revoked_at IS NULL AND ends_at > %(at)s),
    EXISTS (SELECT FROM work_order WHERE case_id = %(case_id)s),
    EXISTS (SELECT FROM duty WHERE case_id = %(case_id)s),
    EXISTS (SELECT FROM opinion WHERE case_id = %(case_id)s),
    EXISTS (SELECT FROM submission WHERE case_id = %(case_id)s AND version > 1 AND letter IS NULL),
    EXISTS (SELECT FROM firm_request WHERE case_id = %(case_id)s),
    EXISTS (SELECT FROM case_rule WHERE utility = %(utility)s AND retired_at IS NULL),
    EXISTS (SELECT FROM freeze_window
        WHERE utility = %(utility)s AND starts_at <= %(at)s AND ends_at > %(at)s),
    (SELECT status FROM known_firm WHERE firm_id = %(applicant)s AND utility = %(utility)s),
    (SELECT opens_at FROM utility_rules WHERE utility = %(utility)s),
    (SELECT at FROM case_seen WHERE person_id = %(me)s AND case_id = %(case_id)s),
    (SELECT json_build_object('code', code, 'name', name, 'email', email, 'phone', phone)
        FROM zone WHERE utility = %(utility)s AND code = %(zone)s)
"""
_NEXT_NUMBER = """
INSERT INTO case_number (utility, year, last) VALUES (%(utility)s, %(year)s, 1)
ON CONFLICT (utility, year) DO UPDATE SET last = case_number.last + 1
RETURNING last, EXISTS (
    SELECT FROM "case"
    WHERE "case".utility = %(utility)s AND number = %(prefix)s || lpad(last::text, 6, '0'))
"""
MAX_HISTORY_ENTRIES = 500
"""Maximum history entries returned; newer ones are omitted. A typical case has a few dozen."""
_HISTORY = (
    select(CaseHistory)
    .where(CaseHistory.case_id == bindparam("case_id"))
    .order_by(CaseHistory.sequence)
    .limit(MAX_HISTORY_ENTRIES)
    .execution_options(**PLANNED)
)
_HISTORY_FOR_FIRM = _HISTORY.where(
    ~exists().where(
        CaseDocument.case_id == CaseHistory.case_id,
        CaseDocument.document_id == literal_column("case_history.facts ->> 'document_id'"),
        CaseDocument.shielded,
    )
)


def get(work: Work, case_id: str) -> Case:
    """Return a case that the actor may see, and log the read. Raises CaseNotFound."""
    case = read(work, case_id)
    if case is None:
        raise not_found(work.session, case_id)
    return case


def not_found(session: Session, case_id: str) -> CaseNotFound:
    """Return the refusal. An id shows when it was made, so nothing of a lost case is needed."""
    made_at = ids.created_at(case_id)
    if made_at and (restore := restores.find_undoing(session, made_at)):
        return CaseLost(backup_at=restore.backup_at.isoformat(), at=restore.at.isoformat())
    return CaseNotFound()


@once_per_read
def read(work: Work, case_id: str) -> Case | None:
    """Return the case and log the read, or return None if the actor may not see it."""
    values = {**parameters(work.actor), **read_parameters(work, case_id), "case_id": case_id}
    found = work.session.execute(_one_to_read(side_of(work.actor)), values).one_or_none()
    if found and found[0].submitted_at:
        record_case_read(work, case_id, is_logged=found[1])
    return found[0] if found else None


@cache
def _one_to_read(side: Side) -> Select[Case, bool]:
    return _one_visible(side, lock=False).add_columns(IS_LOGGED)


def find(work: Work, case_id: str) -> Case | None:
    """Return a case that the actor may see, unlogged: to refer to it, not to show it."""
    return _select_visible(work, case_id, lock=False)


def find_by_number(work: Work, number: str) -> Case | None:
    """Return the case with this case number, or None unless the actor may see it."""
    return work.session.scalar(select(Case).where(Case.number == number, visible(work.actor)))


def find_named(session: Session, utility: str, number: str) -> Case | None:
    """Return the case that a submitted form names, without an access check."""
    with session.no_autoflush:
        return session.scalar(select(Case).where(Case.utility == utility, Case.number == number))


def lock(work: Work, case_id: str) -> Case:
    """Lock and return a case that the actor may see. Raises CaseNotFound."""
    case = _select_visible(work, case_id, lock=True)
    if case is None:
        raise not_found(work.session, case_id)
    return case


def _select_visible(work: Work, case_id: str, *, lock: bool) -> Case | None:
    actor = work.actor
    requested = {"case_id": case_id, "utility": actor.utility, "firm_id": actor.firm_id}
    return work.session.scalar(_one_visible(side_of(actor), lock=lock), requested)


@cache
def _one_visible(side: Side, *, lock: bool) -> Select[Case]:
    """Build the query for one visible case; cached because nearly every request runs it."""
    utility, firm_id = bindparam("utility", type_=Text), bindparam("firm_id", type_=Text)
    is_visible = visible_to(side, utility, firm_id)
    one = select(Case).where(Case.id == bindparam("case_id"), is_visible)
    one = one.execution_options(**PLANNED)
    return one.with_for_update() if lock else one


def lock_for_event(session: Session, case_id: str, utility: str) -> Case | None:
    """Lock the case that an event refers to; return None if the utility has no such case."""
    return session.scalar(_ONE_OF_UTILITY, {"case_id": case_id, "utility": utility})


def lock_skipping_locked(session: Session, case_ids: Sequence[str]) -> Sequence[Case]:
    """Lock and return the given cases, skipping any that another transaction has locked."""
    return session.scalars(
        select(Case)
        .where(Case.id.in_(case_ids))
        .order_by(Case.id)
        .with_for_update(skip_locked=True)
        .execution_options(populate_existing=True)
    ).all()


def find_last_closing(session: Session, case_id: str) -> CaseHistory | None:
    """Return the latest history entry that closed the case; None if it was imported as closed."""
    closings = CaseHistory.action.in_(("close", "approve_documentation"))
    return session.scalar(
        select(CaseHistory)
        .where(CaseHistory.case_id == case_id, closings)
        .order_by(CaseHistory.sequence.desc())
        .limit(1)
    )


def get_status(session: Session, case_id: str) -> Status | None:
    """Return the status of a case, without an access check."""
    return session.scalar(select(Case.status).where(Case.id == case_id))


def get_link(session: Session, case_id: str | None) -> CaseLink | None:
    """Return a link to a related case, which exposes only its id and number."""
    if case_id is None:
        return None
    number = session.scalar(select(Case.number).where(Case.id == case_id))
    return CaseLink(case_id=case_id, number=number)


class RelatedRows(NamedTuple):
    """Which tables may hold rows related to a case, what its guards need, and its zone.

    Access is checked on fetching.
    """

    letters: bool
    parties: bool
    messages: bool
    exemptions: bool
    """Whether the utility has any valid freeze exemption, for any case; usually it has none."""
    orders: bool
    duties: bool
    opinions: bool
    supplements: bool
    """Whether anything was submitted later without answering a deficiency letter."""
    requests: bool
    rules: bool
    """Whether the utility has any routing or acceptance rule."""
    freezes: bool
    """Whether any freeze window of the utility spans the present time."""
    applicant_status: str | None
    """The applicant firm's status at the utility. For its own users, a merged firm has its own
    status, and not that of the firm that took over its cases.
    """
    utility_opens_at: datetime | None
    seen_at: datetime | None
    """When the actor last viewed the case."""
    zone: ZoneView | None


@once_per_read
def find_related(work: Work, case: Case, actor: Actor) -> RelatedRows:
    """Check in one query which tables hold rows for the case, so that empty ones can be skipped.

    The session is not flushed.
    """
    own = access_level_of(case, actor) == "applicant"
    applicant = actor.firm_id if own else case.firm.firm_id
    requested = {"case_id": case.id, "utility": case.utility, "zone": case.zone, "at": work.now}
    [(*found, zone)] = run_planned(
        work.session, _FIND_RELATED, {**requested, "applicant": applicant, "me": actor.user_id}
    )
    return RelatedRows._make([*found, ZoneView(**zone) if zone else None])


def next_number(session: Session, utility: str, at: datetime) -> str:
    """Allocate the next case number, such as `VA-2026-000123`; the year is in Oslo time.

    The counter stays locked until the transaction ends, so the sequence has no gaps. It skips the
    numbers of imported cases.
    """
    year = local_day(at).year
    prefix, counter = f"VA-{year}-", {"utility": utility, "year": year}
    [(last, is_taken)] = run_planned(session, _NEXT_NUMBER, counter | {"prefix": prefix})
    if is_taken:
        numbers = select(Case.number).where(Case.utility == utility, Case.number.startswith(prefix))
        taken = set(session.scalars(numbers))
        last = next(each for each in count(last) if f"{prefix}{each:06d}" not in taken)
        session.execute(update(CaseNumber).filter_by(**counter).values(last=last))
    return f"{prefix}{last:06d}"


def list_history_for_firm(session: Session, case_id: str) -> Sequence[CaseHistory]:
    """Return the history without the entries about shielded documents."""
    return session.scalars(_HISTORY_FOR_FIRM, {"case_id": case_id}).all()


def list_history(session: Session, case_id: str) -> Sequence[CaseHistory]:
    """Return the history entries of a case, oldest first."""
    return session.scalars(_HISTORY, {"case_id": case_id}).all()


def list_history_since(
    session: Session, case_id: str, since: datetime, *, for_firm: bool
) -> Sequence[CaseHistory]:
    """Return the later entries; for a firm, neither internal ones nor shielded documents."""
    entries = _HISTORY_FOR_FIRM.where(~CaseHistory.internal) if for_firm else _HISTORY
    return session.scalars(entries.where(CaseHistory.at > since), {"case_id": case_id}).all()


def masked[View: BaseModel](work: Work, case_id: str, view: View) -> View:
    """Return a view without what is shielded from the actor, even if the case was transferred."""
    if work.actor.audience != "contractor":
        return view
    return shown_to(work.actor, work.session.get_one(Case, case_id).withheld, view)
