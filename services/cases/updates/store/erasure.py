"""Erasure of a person: personal data is deleted, while archived records retain their names."""

from __future__ import annotations

from typing import Any

from sqlalchemy import delete, select, update
from sqlalchemy.orm import Session

from services.cases.catalogue.prefill import prefill
from services.cases.model import (
    Case,
    CaseSeen,
    DraftChange,
    MessageReading,
    QueueLayout,
    SavedView,
    Unit,
)
from services.cases.store import case_types, drafts

ERASED_NAME = "–"
"""Placeholder for an erased name; the same as in the identity service."""


def erase_person(session: Session, person_id: str) -> None:
    """Delete a person's views and memberships; blank their name in receipts and drafts.

    Ids remain. Drafts are not archive records, because the utility has not received them.
    """
    for own in (CaseSeen, SavedView, QueueLayout):
        session.execute(delete(own).where(own.person_id == person_id))
    session.execute(
        update(MessageReading).where(MessageReading.person_id == person_id).values(name=ERASED_NAME)
    )
    session.execute(
        update(DraftChange).where(DraftChange.by_id == person_id).values(by_name=ERASED_NAME)
    )
    for unit in session.scalars(select(Unit).where(Unit.member_ids.contains([person_id]))):
        unit.member_ids = [each for each in unit.member_ids if each != person_id]
    _erase_prefilled(session, person_id)
    _erase_in_drafts(session, person_id)


def _erase_prefilled(session: Session, person_id: str) -> None:
    """Remove the name and mobile number that the person's drafts were prefilled with."""
    fields = prefill().person
    own = select(Case).where(Case.submitted_at.is_(None), Case.contact_id == person_id)

    def without_person(values: dict[str, Any], draft: Case) -> dict[str, Any]:
        name, mobile = map(draft.roles.name, (fields.name, fields.mobile))
        erased = {name, mobile} if values.get(name) == draft.contact_name else set()
        return {key: value for key, value in values.items() if key not in erased}

    for draft in session.scalars(own.with_for_update(of=Case)).all():
        draft.form = without_person(draft.form, draft)
        case_type = case_types.get(session, draft.type, draft.type_version)
        draft.index_answers(case_type.free_text(draft.form))
        for change in drafts.list_changes(session, draft.id):
            change.before = without_person(change.before, draft)
    session.flush()


def _erase_in_drafts(session: Session, person_id: str) -> None:
    draft = Case.submitted_at.is_(None)
    touched = select(DraftChange.case_id).where(DraftChange.by_id == person_id)
    named = update(Case).where(draft, Case.contact_id == person_id)
    session.execute(named.values(contact_name=ERASED_NAME))
    edited = update(Case).where(draft, Case.id.in_(touched), Case.edited_by_id == person_id)
    session.execute(edited.values(edited_by_name=ERASED_NAME))
