"""The cases that a firm's user is likely to work on next."""

from __future__ import annotations

from sqlalchemy import Text, func, literal_column, or_, select

from services.cases.domain.statuses import ENDED
from services.cases.model import Case
from services.cases.model.case_indexes import FITTER_KEY
from services.cases.store.access import in_list
from services.chassis.db.work import Work

CANDIDATES = 300
"""How many recently changed cases are considered, so that a large firm's list stays cheap."""


def list_open(work: Work, limit: int) -> list[Case]:
    """Return open cases and drafts: first those with the user as contact person or fitter."""
    recent = (
        select(Case.id)
        .where(in_list(work.actor), Case.status.not_in(sorted(ENDED)))
        .order_by(Case.updated_at.desc())
        .limit(CANDIDATES)
    )
    fitter = func.coalesce(literal_column(FITTER_KEY, Text), "")
    is_own = or_(Case.contact_id == work.actor.user_id, fitter == func.lower(work.actor.name))
    ordered = select(Case).where(Case.id.in_(recent))
    ordered = ordered.order_by(is_own.desc(), Case.updated_at.desc(), Case.id)
    return list(work.session.scalars(ordered.limit(limit)))
