"""Queries for seminar questions and feedback."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.notify.seminars.model import SeminarRemark, SeminarSignUp


def stored_remarks(session: Session, seminar_id: str) -> Sequence[SeminarRemark]:
    """Return the stored remarks (feedback and handled questions) in order of arrival."""
    found = select(SeminarRemark).where(SeminarRemark.seminar_id == seminar_id)
    return session.scalars(found.order_by(SeminarRemark.remark_id)).all()


def with_questions(
    session: Session, seminar_id: str, sign_ups: Sequence[SeminarSignUp]
) -> list[SeminarRemark]:
    """Return the stored remarks, plus unsaved ones for the open questions in the sign-ups."""
    known = {each.remark_id: each for each in stored_remarks(session, seminar_id)}
    requested = [each for each in sign_ups if each.questions and each.sign_up_id not in known]
    every = [*known.values(), *map(_question, requested)]
    return sorted(every, key=lambda each: each.remark_id)


def _question(sign_up: SeminarSignUp) -> SeminarRemark:
    return SeminarRemark(
        remark_id=sign_up.sign_up_id,
        seminar_id=sign_up.seminar_id,
        firm_id=sign_up.firm_id,
        firm_name=sign_up.firm_name,
        person_id=sign_up.contact_id,
        useful=None,
        text=sign_up.questions,
        answer="",
        settled_by="",
        is_public=False,
    )
