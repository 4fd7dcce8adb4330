"""Full-text search in the case messages that the caller may read."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from sqlalchemy import (
    ColumnElement,
    and_,
    exists,
    false,
    func,
    literal_column,
    select,
    true,
    type_coerce,
)
from sqlalchemy.dialects.postgresql import JSONB, distinct_on
from sqlalchemy.orm import Session, aliased

from services.cases.model import Case, CaseMessage
from services.cases.model.dialogue import MESSAGE_WORDS
from services.cases.store.access import reads_internal_text
from services.cases.store.dialogue import readable_by
from services.chassis.messages import Actor

EXCERPT = 'MaxFragments=1, MaxWords=12, MinWords=5, StartSel="", StopSel=""'


def has_matching_message(actor: Actor, q: str) -> ColumnElement[bool]:
    """Match the cases with a message that the actor may read and that contains all the words."""
    return Case.id.in_(select(CaseMessage.case_id).where(_matches(actor, q)))


def excerpts(session: Session, actor: Actor, case_ids: Collection[str], q: str) -> dict[str, str]:
    """Return, per case, a short excerpt of the latest matching message that the actor may read."""
    if not case_ids:
        return {}
    quoted = func.ts_headline("norwegian", CaseMessage.text, _query(q), EXCERPT)
    latest = (
        select(CaseMessage.case_id, quoted)
        .where(CaseMessage.case_id.in_(case_ids), _matches(actor, q))
        .ext(distinct_on(CaseMessage.case_id))
        .order_by(CaseMessage.case_id, CaseMessage.number.desc())
    )
    return {row[0]: row[1] for row in session.execute(latest)}


def _matches(actor: Actor, q: str) -> ColumnElement[bool]:
    return and_(
        CaseMessage.utility == actor.utility,
        _readable(actor),
        literal_column(MESSAGE_WORDS).op("@@")(_query(q)),
        func.querytree(_query(q)) != "T",  # `-word` alone would match almost every message
    )


def _readable(actor: Actor) -> ColumnElement[bool]:
    if actor.audience != "contractor":
        return true() if reads_internal_text(actor) else false()
    case = aliased(Case)
    withheld = type_coerce(case.withheld, JSONB)["messages"].has_key(CaseMessage.id)
    return readable_by(actor.audience) & ~exists().where(case.id == CaseMessage.case_id, withheld)


def _query(q: str) -> ColumnElement[Any]:
    return func.websearch_to_tsquery("norwegian", q)
