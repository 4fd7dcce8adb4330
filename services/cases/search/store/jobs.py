"""The cases that a firm's user is likely to work on next."""

from __future__ import annotations

from sqlalchemy import ColumnElement, Text, func, literal_column, or_, select

from services.cases.domain.statuses import ENDED
from services.cases.model import Case
from services.cases.model.case_indexes import FITTER_KEY
from services.cases.store import firm_tasks
from services.cases.store.access import in_list, parameters
from services.chassis.db.work import Work

CANDIDATES = 300
"""How many recently changed cases are considered, so that a large firm's list stays cheap."""


def list_approved(work: Work, limit: int) -> list[Case]:
    """Return the cases with work to do or document: started ones first, then the user's own."""
    found = select(Case).where(
        in_list(work.actor), firm_tasks.has_any(["work", "correction", "documentation"])
    )
    order = (Case.started_at.is_(None), _is_own(work).desc(), Case.updated_at.desc(), Case.id)
    return list(work.session.scalars(found.order_by(*order).limit(limit), parameters(work.actor)))


def list_open(work: Work, limit: int) -> list[Case]:
    """Return open cases and drafts: first those with the user as contact person or fitter."""
    recent = (
        select(Case.id)
        .where(in_list(work.actor), Case.status.not_in(sorted(ENDED)))
        .order_by(Case.updated_at.desc())
        .limit(CANDIDATES)
    )
    ordered = select(Case).where(Case.id.in_(recent))
    ordered = ordered.order_by(_is_own(work).desc(), Case.updated_at.desc(), Case.id)
    return list(work.session.scalars(ordered.limit(limit)))


def _is_own(work: Work) -> ColumnElement[bool]:
    fitter = func.coalesce(literal_column(FITTER_KEY, Text), "")
    return or_(Case.contact_id == work.actor.user_id, fitter == func.lower(work.actor.name))
