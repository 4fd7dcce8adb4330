"""The rule for which objections a case has. Lists, the case view and decisions all use it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence

from sqlalchemy.orm import Session

from services.cases.contract.types.objections import Objection, ObjectionKind
from services.cases.domain.statuses import BEING_HANDLED, ENDED
from services.cases.store.access import reads_internal_text
from services.chassis.db.planned import run_planned
from services.chassis.db.work import Work
from services.chassis.messages import Actor

MAX_MESSAGES = 20
"""How many of a case's latest unread messages are listed, and of its unsolicited supplements."""

PLUGIN_QUERIES: list[str] = []
"""Selects of kind, key, author, time, text, aspects and the number of files, for the case `c`.

They may use the parameters of `list_by_case`. The key must change with the objection's content.
"""
_OBJECTIONS = """
SELECT c.id, o.* FROM "case" c, LATERAL (
    SELECT CASE WHEN closed_at IS NULL THEN 'opinion_open' ELSE 'opinion_answered' END AS kind,
        id, unit_name, coalesce(closed_at, asked_at) AS at,
        CASE WHEN closed_at IS NULL THEN question ELSE answer END, NULL::jsonb, 0
    FROM opinion
    WHERE case_id = c.id AND (closed_at IS NULL OR answer <> '' AND (
        c.status = ANY(%(being_handled)s) OR closed_at > (
            SELECT max(at) FROM case_history WHERE case_id = c.id
                AND action IN ('decide', 'accept_notice', 'answer_statement', 'bring_over'))))
    UNION ALL (
        SELECT 'unread_message', id, by_name, at, text, NULL, jsonb_array_length(document_ids)
        FROM case_message m
        WHERE case_id = c.id AND side = 'firm' AND NOT EXISTS (
            SELECT FROM message_reading
            WHERE message_id = m.id AND person_id IN (%(me)s, c.caseworker_id))
        ORDER BY number DESC LIMIT %(max_messages)s)
    UNION ALL (
        SELECT 'supplement', sequence::text, by_name, at, coalesce(facts ->> 'text', ''), NULL,
            coalesce(jsonb_array_length(facts -> 'document_ids'), 0)
        FROM case_history
        WHERE case_id = c.id AND c.status = ANY(%(being_handled)s) AND action = 'supplement'
            AND coalesce(facts ->> 'letter', '0') = '0'
        ORDER BY sequence DESC LIMIT %(max_messages)s)
    UNION ALL
    SELECT 'firm_suspended', firm_id, name, NULL, '', NULL, 0 FROM known_firm
    WHERE firm_id = c.firm_id AND utility = c.utility AND status = 'suspended'
    {plugins}
) o
WHERE c.id = ANY(%(case_ids)s) AND c.status <> ALL(%(ended)s)
ORDER BY o.at, o.id
"""


def are_visible_to(actor: Actor) -> bool:
    """Return whether the actor is staff or the system; firms and API keys see no objections."""
    return reads_internal_text(actor) or actor.audience == "system"


def list_by_case(
    session: Session, actor: Actor, case_ids: Sequence[str]
) -> defaultdict[str, list[Objection]]:
    """Return the objections of cases that the actor may see, oldest first, in one query.

    A decision settles the opinions that were answered before it. A message is unread until the
    actor or the caseworker has read it. An ended case has none. The session is not flushed.
    """
    found: defaultdict[str, list[Objection]] = defaultdict(list)
    if not case_ids or not are_visible_to(actor):
        return found
    values = {
        "case_ids": list(case_ids),
        "me": actor.user_id,
        "being_handled": list(BEING_HANDLED),
        "ended": list(ENDED),
        "max_messages": MAX_MESSAGES,
    }
    query = _OBJECTIONS.format(plugins="".join(f"UNION ALL {each}" for each in PLUGIN_QUERIES))
    for case_id, kind, key, by, at, text, aspects, files in run_planned(session, query, values):
        found[case_id].append(
            Objection(
                objection_id=f"{kind}:{key}",
                kind=kind,
                by=by,
                at=at,
                text=text,
                files=files,
                aspects=aspects or [],
            )
        )
    return found


def kinds_by_case(work: Work, case_ids: Sequence[str]) -> dict[str, list[ObjectionKind]]:
    found = list_by_case(work.session, work.actor, case_ids)
    return {case_id: kinds_of(found[case_id]) for case_id in case_ids}


def kinds_of(objections: Iterable[Objection]) -> list[ObjectionKind]:
    """Return the distinct kinds, in order."""
    return list(dict.fromkeys(each.kind for each in objections))
