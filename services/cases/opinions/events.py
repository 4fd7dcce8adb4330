"""Event fields for a request for an opinion."""

from __future__ import annotations

from typing import Any

from sqlalchemy.orm import Session

from services.cases.model import Case, Opinion, Unit
from services.cases.opinions import store


def about(opinion: Opinion, case: Case) -> dict[str, Any]:
    """Return the fields of an `OpinionEvent` that describe the request and its case."""
    return {
        "case_id": case.id,
        "number": case.number,
        "type_title": case.type_title,
        "place": case.place,
        "opinion_id": opinion.id,
        "unit_name": opinion.unit_name,
        "question": opinion.question,
        "due_on": opinion.due_on,
        "asked_by": opinion.asked_by,
    }


def to_unit(session: Session, opinion: Opinion) -> dict[str, Any]:
    """Return the fields that address an `OpinionEvent` to the unit, unless it has been deleted."""
    unit = session.get(Unit, opinion.unit_id)
    if unit is None:
        return {"recipient_ids": []}
    return {"recipient_ids": store.list_member_ids(session, unit), "mailbox": unit.email}
