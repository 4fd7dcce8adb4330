"""Revocation list of ended login sessions, whose unexpired service tokens must be rejected."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import delete
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis import clock
from services.chassis.db.tables import EndedSession
from services.chassis.db.transaction import plain_connection

TOKEN_LIFETIME = timedelta(minutes=6)
REREAD_SECONDS = 1.0
_RECENT = "SELECT session_id FROM ended_session WHERE at > %(since)s"


def end(session: Session, session_id: str, at: datetime) -> None:
    """Record an ended session, and purge the records whose tokens have expired."""
    session.execute(
        insert(EndedSession).values(session_id=session_id, at=at).on_conflict_do_nothing()
    )
    session.execute(delete(EndedSession).where(EndedSession.at < at - TOKEN_LIFETIME))


class EndedSessions:
    """An in-process cache of the ended sessions, refreshed at most once a second."""

    def __init__(self) -> None:
        self._known: frozenset[str] = frozenset()
        self._read_at = float("-inf")

    def __contains__(self, session_id: str) -> bool:
        if clock.monotonic() - self._read_at > REREAD_SECONDS:
            self._read_at = clock.monotonic()
            since = {"since": clock.now() - TOKEN_LIFETIME}
            with plain_connection() as connection:
                self._known = frozenset(connection.exec_driver_sql(_RECENT, since).scalars())
        return session_id in self._known
