"""Queries for periodic tasks: each locks a batch of due cases and skips locked rows."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, and_, exists, func, select, type_coerce
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Session

from services.cases.catalogue.statutory import statutory_types
from services.cases.domain.deadlines import (
    DRAFT_LIFETIME,
    DRAFT_WARNING,
    UNSENT_FILE_LIFETIME,
    lapse_warnings,
)
from services.cases.domain.lifecycle import statuses_waiting_on
from services.cases.domain.order_moves import ABANDONED
from services.cases.domain.transitions.base import APPROVED
from services.cases.model import Case, CaseDocument, Duty, Letter, WorkOrder
from services.cases.model.case_indexes import OWING, TO_BE_BUILT
from services.cases.store.firm_requests import has_time_request

BATCH_SIZE = 50
"""Maximum cases per run of a periodic task; the next run takes the rest."""
REMINDER_LOOKAHEAD = timedelta(days=21)
"""Look-ahead for reminders; longer than their notice in working days, even over holidays."""


def lock_interim_answers(session: Session, at: datetime) -> Sequence[Case]:
    """Lock the cases due an interim answer: a month has passed and it is the utility's turn."""
    return session.scalars(
        select(Case)
        .where(
            Case.interim_due_at <= at,
            Case.status.in_(statuses_waiting_on("utility") - {"submitted"}),
        )
        .order_by(Case.interim_due_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()


def lock_lapsing(session: Session, at: datetime) -> Sequence[Case]:
    """Lock the unused approvals that are due to lapse or to get their next lapse warning.

    An order counts as use, unless it is rejected or cancelled.
    """
    horizon = at + timedelta(days=100)
    has_order = exists().where(WorkOrder.case_id == Case.id, WorkOrder.status.not_in(ABANDONED))
    approvals = session.scalars(
        select(Case)
        .where(Case.lapses_at <= horizon, Case.status.in_(APPROVED), ~has_time_request(at))
        .where(~has_order)
        .order_by(Case.lapses_at)
        .with_for_update(skip_locked=True)
    )
    return [case for case in approvals if _is_due(case, at)][:BATCH_SIZE]


def _is_due(case: Case, at: datetime) -> bool:
    if case.lapses_at is None:
        return False
    steps = (*lapse_warnings(case.lapses_at), case.lapses_at)
    return case.lapse_warnings < len(steps) and steps[case.lapse_warnings] <= at


def lock_unanswered_letters(session: Session, at: datetime) -> list[tuple[Letter, Case]]:
    """Return unanswered deficiency letters that are due soon or overdue, locking their cases."""
    rows = session.execute(
        select(Letter, Case)
        .join(Case, Case.id == Letter.case_id)
        .where(
            Letter.closed_at.is_(None),
            Letter.due_at <= at + REMINDER_LOOKAHEAD,
            Case.status == "information_requested",
            ~has_time_request(at),
            # A person gets only the warning, and not before the letter itself has been sent.
            Case.addressee.is_(None) | (~Letter.unposted & (Letter.due_at <= at)),
            (Letter.overdue_told_at.is_(None)) | (Letter.overdue_told_at < Letter.due_at),
            (Letter.due_at <= at)
            | (Letter.reminded_of.is_(None))
            | (Letter.reminded_of != Letter.due_at),
        )
        .order_by(Letter.due_at)
        .limit(BATCH_SIZE)
        .with_for_update(of=Case, skip_locked=True)
    ).all()
    return [(letter, case) for letter, case in rows]


def lock_owing_documentation(session: Session, at: datetime) -> Sequence[Case]:
    """Lock the cases whose final documentation is due soon or overdue and needs a reminder."""
    overdue_unreminded = and_(Case.due_at <= at, Case.reminded_at < Case.due_at)
    return session.scalars(
        select(Case)
        .where(
            OWING,
            Case.due_at <= at + REMINDER_LOOKAHEAD,
            Case.reminded_at.is_(None) | overdue_unreminded,
        )
        .order_by(Case.due_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()


def lock_work_to_chase(session: Session, at: datetime) -> Sequence[Case]:
    """Lock the approved, uncompleted cases that are due a check against their planned end."""
    is_due = Case.chase_at.is_(None) | (Case.chase_at <= at)
    found = select(Case).where(TO_BE_BUILT, is_due, ~has_time_request(at)).limit(BATCH_SIZE)
    return session.scalars(found.with_for_update(of=Case, skip_locked=True)).all()


def lock_unanswered_orders(session: Session, at: datetime) -> list[tuple[WorkOrder, Case]]:
    """Return the unanswered orders that are near or past and lack a reminder; lock their cases."""
    has_passed_since = and_(WorkOrder.reminded_at < WorkOrder.ends_at, WorkOrder.ends_at <= at)
    is_due = and_(
        WorkOrder.status == "sent",
        WorkOrder.starts_at <= at + timedelta(days=7),
        WorkOrder.reminded_at.is_(None) | has_passed_since,
    )
    found = select(Case).where(Case.id.in_(select(WorkOrder.case_id).where(is_due)))
    cases = {x.id: x for x in session.scalars(found.with_for_update(of=Case, skip_locked=True))}
    orders = session.scalars(select(WorkOrder).where(is_due, WorkOrder.case_id.in_(cases)))
    return [(order, cases[order.case_id]) for order in orders]


def lock_duties(session: Session, at: datetime) -> list[tuple[Duty, Case]]:
    """Lock the permit obligations due a reminder, and their cases, against concurrent answers."""
    rows = session.execute(
        select(Duty, Case)
        .join(Case, Case.id == Duty.case_id)
        .where(Duty.remind_at <= at)
        .order_by(Duty.remind_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()
    return [(duty, case) for duty, case in rows]


def lock_old_drafts(session: Session, at: datetime) -> Sequence[Case]:
    """Lock the idle drafts whose firm is due a warning that they will expire."""
    return session.scalars(
        select(Case)
        .where(
            Case.status == "draft",
            ~_is_for_emergency_work(),
            Case.updated_at <= at - (DRAFT_LIFETIME - DRAFT_WARNING),
            Case.reminded_at.is_(None),
        )
        .order_by(Case.updated_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()


def lock_with_abandoned_files(session: Session, at: datetime) -> Sequence[Case]:
    """Lock the cases, other than drafts, with files uploaded weeks ago and never submitted."""
    abandoned = select(CaseDocument.case_id).where(
        CaseDocument.sent_at.is_(None),
        CaseDocument.state != "removed",
        CaseDocument.heard_at <= at - UNSENT_FILE_LIFETIME,
    )
    return session.scalars(
        select(Case)
        .where(Case.id.in_(abandoned), Case.status != "draft")
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()


def lock_expired_drafts(session: Session, at: datetime) -> Sequence[Case]:
    """Lock the drafts that have expired and whose warning period has passed."""
    return session.scalars(
        select(Case)
        .where(
            Case.status == "draft",
            ~_is_for_emergency_work(),
            Case.updated_at <= at - DRAFT_LIFETIME,
            Case.reminded_at <= at - DRAFT_WARNING,
        )
        .order_by(Case.updated_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()


def _is_for_emergency_work() -> ColumnElement[bool]:
    """Match drafts for work already done as an emergency; such drafts never expire."""
    incident = type_coerce(Case.origin, JSONB)["incident"].astext
    return exists().where(WorkOrder.case_id == Case.id) | (func.coalesce(incident, "") != "")


def lock_deemed_grants(session: Session, checked_before: datetime) -> Sequence[Case]:
    """Lock a batch of the running cases that may be deemed granted and are due a new check."""
    is_due = Case.deemed_checked_at.is_(None) | (Case.deemed_checked_at < checked_before)
    is_running = Case.submitted_at.is_not(None) & (Case.waiting_on != "nobody")
    found = (
        select(Case)
        .where(Case.type.in_(list(statutory_types().deemed_grants)), is_running, is_due)
        .limit(20)
    )
    return session.scalars(found.with_for_update(of=Case, skip_locked=True)).all()
