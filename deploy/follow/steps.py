"""A case's timeline, built from the audit, outbox, inbox and delivery tables."""

from __future__ import annotations

from datetime import datetime
from typing import NamedTuple

from deploy.postgres.roles import DATABASES
from deploy.postgres.server import Connection, Server, rows

_CASES = 'SELECT id FROM "case" WHERE number = %s ORDER BY id'
_AUDITED = """
SELECT at, (actor ->> 'name') || ': ' || tag, trace FROM audit WHERE chain = ANY(%s)
"""
_PUBLISHED = """
SELECT at, 'emits ' || type || coalesce(
    ', published after ' || round(extract(epoch FROM published_at - at), 2) || ' s',
    ', NOT PUBLISHED YET'), trace
FROM outbox WHERE aggregate = ANY(%s)
"""
_RECEIVED = """
SELECT received_at, 'receives ' || type || CASE
    WHEN handled_at - received_at < interval '0.1 s' THEN ''
    WHEN handled_at IS NOT NULL THEN
        ', handled after ' || round(extract(epoch FROM handled_at - received_at), 2) || ' s'
    WHEN parked_at IS NOT NULL THEN ', PARKED after ' || attempts || ' attempts: ' || problem
    ELSE ', PENDING after ' || attempts || ' attempts' || coalesce(': ' || problem, '') END,
    coalesce(envelope ->> 'trace', '')
FROM inbox WHERE aggregate = ANY(%s)
"""
_SENT = """
SELECT created_at, channel || ' ' || message || ' to ...' || right(recipient, 3) || ': ' || state
    || coalesce(' after ' || round(extract(epoch FROM sent_at - created_at), 2) || ' s', '')
    || CASE WHEN attempts > 1 THEN ', ' || attempts || ' attempts' ELSE '' END
    || coalesce(', ' || problem, ''), trace
FROM delivery WHERE trace = ANY(%s)
"""


class NoSuchCase(LookupError):
    """No case has the given number."""


class Step(NamedTuple):
    """One entry in a case's timeline. `trace` is the id of the originating request."""

    at: datetime
    where: str
    what: str
    trace: str


def steps_of(server: Server, number: str) -> list[Step]:
    """Return a case's timeline in chronological order. Raises NoSuchCase.

    If two utilities have used the same number, the two timelines are concatenated.
    """
    with server.connected("cases") as cases:
        found = [case_id for (case_id,) in rows(cases, _CASES, number)]
    if not found:
        raise NoSuchCase(number)
    return [step for case_id in found for step in _timeline(server, case_id)]


def _timeline(server: Server, case_id: str) -> list[Step]:
    """Return one case's steps by time; ties are ordered received, audited, published, sent."""
    steps: list[Step] = []
    for service in DATABASES:
        with server.connected(service) as database:
            steps += _query_steps(database, service, _RECEIVED, case_id)
            steps += _query_steps(database, service, _AUDITED, f"case:{case_id}")
            steps += _query_steps(database, service, _PUBLISHED, case_id)
    with server.connected("notify") as notify:
        traces = sorted({step.trace for step in steps if step.trace})
        steps += _query_steps(notify, "notify", _SENT, *traces)
    return sorted(steps, key=lambda step: step.at)


def _query_steps(database: Connection, service: str, query: str, *values: str) -> list[Step]:
    found = rows(database, query, list(values))
    return [Step(at, service, what, trace) for at, what, trace in found]
