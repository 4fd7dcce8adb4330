"""Protects the persons of a shielding in related cases, and records when it is in force."""

from __future__ import annotations

from datetime import timedelta

from sqlalchemy import select

from services.cases.contract.events.journal import CaseShielded
from services.chassis.db.work import Work
from services.documents.contract.events import ShieldingInForce
from services.documents.contract.types import SHIELDING_WAIT
from services.documents.journal import letter_shielding
from services.documents.journal.store import persons, repetitions
from services.documents.model import CaseAccess, Document, Shielding
from services.notify.contract.events.shielding import MailShielded

_LATE = SHIELDING_WAIT - timedelta(seconds=1)
"""After this long, the gateway may have answered that a shielding is not in force."""


def on_case_shielded(event: CaseShielded, work: Work) -> None:
    """Store the persons and related cases that the cases service reports, and protect them."""
    session = work.session
    if event.related_ids:
        persons.relate(session, work.actor.utility, {event.case_id, *event.related_ids})
    group = persons.lock_group(session, event.case_id)
    for case in group:
        if case.case_id == event.case_id:
            case.applied_by_cases = max(case.applied_by_cases, event.revision)
    reported = Document.case_id == event.case_id, Document.source.in_(event.persons)
    for row in session.scalars(select(Document).where(*reported)):  # in any order, they only grow
        source = row.source or ""
        row.persons = list(dict.fromkeys([*(row.persons or ()), *event.persons[source]]))
        row.openings = sorted({*(row.openings or ()), *event.openings.get(source, ())})
    for case in group:
        letter_shielding.publish_withheld(work, case.case_id)
    _settle(work, group)


def on_mail_shielded(event: MailShielded, work: Work) -> None:
    group = persons.lock_group(work.session, event.case_id)
    for case in group:
        if case.case_id == event.case_id:
            case.applied_by_notify = max(case.applied_by_notify, event.revision)
    _settle(work, group)


def _settle(work: Work, group: list[CaseAccess]) -> None:
    """Mark the group's shieldings as in force, if every service has applied all of them."""
    if not group or not all(case.is_applied for case in group):
        return
    numbers = {case.case_id: case.number or "" for case in group}
    for row, shielding in persons.list_shielded(
        work.session, group[0].case_id, ~Shielding.in_force
    ):
        is_awaited = shielding.apply_at is None and work.now - shielding.shielded_at > _LATE
        shielding.in_force, shielding.apply_at = True, None
        if is_awaited:
            late = ShieldingInForce(
                case_id=row.case_id,
                number=numbers[row.case_id],
                document_id=row.id,
                person_id=shielding.shielded_by_id,
            )
            work.emit(late, utility=row.utility)


def hand_over(work: Work, case_id: str) -> None:
    """Before a case is deleted, let the related documents that name its persons protect them."""
    related = [x for x in persons.lock_group(work.session, case_id) if x.case_id != case_id]
    shielded = dict(persons.list_shielded(work.session, case_id)) if related else {}
    for case in related:
        protections = persons.list_protections(work.session, case.case_id, work.now)
        for protection in (each for each in protections if each.entry.case_id == case_id):
            for row in repetitions.list_naming(work.session, case.case_id, protection.protected):
                if shielding := shielded.get(row):
                    shielding.along = shielding.widened = False
                    shielding.protects = sorted({*shielding.protects, *protection.persons})
    _settle(work, related)
