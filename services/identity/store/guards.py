"""Throttling of failed attempts per account and factor. Attempts are counted up front."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from typing import Literal

from sqlalchemy import ColumnElement, and_, case, delete, exists, func, select, text, update
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import CodeExpired, TooManyTries
from services.identity.login.rules import waits
from services.identity.model.limits import Guard

RETENTION = timedelta(days=90)
PasswordGiven = Literal["password", "known-password", "own-password"]
"""Where a password was entered: in a new browser, in a known browser, or in a logged-in session.

Each has its own counter, so that an attacker's guesses do not lock out the owner.
"""
_TRY = text("SELECT pg_try_advisory_xact_lock(hashtextextended(:key, 0))")
_ADD = text("""
INSERT INTO guard (subject, in_row, in_window, window_from, not_before, touched_at)
VALUES (:subject, 0, 0, :at, :at, :at) ON CONFLICT DO NOTHING
""")


def claim(session: Session, subject: str, at: datetime, *, disables: bool = True) -> int | None:
    """Count an attempt as failed in advance; return the consecutive failures, or None if throttled.

    The count includes this attempt. The row stays locked until the transaction ends, which
    serialises attempts on one account. If `disables` is false, repeated failures lengthen the delay
    but never disable the factor.
    """
    most = waits.MAX_CONSECUTIVE if disables else waits.MAX_CONSECUTIVE - 1
    session.execute(_ADD, {"subject": subject, "at": at})
    stale = _is_stale(at)
    in_row = session.execute(
        update(Guard)
        .where(Guard.subject == subject, _may_try(at))
        .values(
            in_row=func.least(Guard.in_row + 1, most),
            in_window=case((stale, 1), else_=Guard.in_window + 1),
            window_from=case((stale, at), else_=Guard.window_from),
            touched_at=at,
        )
        .returning(Guard.in_row)
    ).scalar_one_or_none()
    if in_row is not None and waits.wait_after(in_row):
        _set(session, subject, not_before=at + waits.wait_after(in_row))
    return in_row


def is_open(session: Session, subject: str, at: datetime) -> bool:
    """Return whether `claim` would allow an attempt now, without counting or locking."""
    closed = exists().where(Guard.subject == subject, ~_may_try(at))
    return not session.scalar(select(closed))


def _is_stale(at: datetime) -> ColumnElement[bool]:
    return Guard.window_from <= at - waits.WINDOW


def _may_try(at: datetime) -> ColumnElement[bool]:
    return and_(
        Guard.in_row < waits.MAX_CONSECUTIVE,
        Guard.not_before <= at,
        _is_stale(at) | (Guard.in_window < waits.MAX_IN_WINDOW),
    )


@contextmanager
def counted_try(session: Session, subject: str, at: datetime) -> Iterator[None]:
    """Count the enclosed attempt as failed, and reset the count if it succeeds.

    An attempt with an expired code is not counted. Raises TooManyTries.
    """
    if claim(session, subject, at) is None:
        raise TooManyTries(retry_after=seconds_left(session, subject, at))
    try:
        yield
    except CodeExpired:
        discard_try(session, subject, at)
        raise
    record_success(session, subject, at)


def password_subject(email: str, given: PasswordGiven = "password") -> str:
    """Return the throttling key for password attempts on an email address, known or not."""
    return f"{given}:{keyed_hash('login-address', email.lower())}"


def code_subject(person_id: str) -> str:
    """Return the throttling key for an account's SMS, TOTP and recovery codes.

    The methods share one counter, so switching method gives an attacker no extra attempts.
    """
    return f"code:{person_id}"


def passkey_subject(person_id: str) -> str:
    """Return the throttling key for an account's passkeys, with or without a password."""
    return f"passkey:{person_id}"


def record_success(session: Session, subject: str, at: datetime) -> None:
    """Reset the failure counters after a successful attempt."""
    _set(session, subject, in_row=0, in_window=0, not_before=func.least(Guard.not_before, at))


def discard_try(session: Session, subject: str, at: datetime) -> None:
    """Undo the count for an attempt in which nothing was compared."""
    _set(
        session,
        subject,
        in_row=Guard.in_row - 1,
        in_window=Guard.in_window - 1,
        not_before=func.least(Guard.not_before, at),
    )


def seconds_left(session: Session, subject: str, at: datetime) -> int:
    """Return the seconds until the next attempt is allowed; a day if the factor is disabled."""
    guard = session.scalars(select(Guard).where(Guard.subject == subject)).one()
    if guard.in_row >= waits.MAX_CONSECUTIVE:
        return 24 * 3600
    free_at = guard.not_before
    if guard.in_window >= waits.MAX_IN_WINDOW:
        free_at = max(free_at, guard.window_from + waits.WINDOW)
    return max(1, int((free_at - at).total_seconds()) + 1)


def purge_idle(session: Session, at: datetime) -> int:
    """Delete failure counters unused for 90 days, except those that disable a factor."""
    gone = (
        delete(Guard)
        .where(Guard.touched_at < at - RETENTION, Guard.in_row < waits.MAX_CONSECUTIVE)
        .returning(Guard.subject)
    )
    return len(session.execute(gone).all())


def _set(session: Session, subject: str, **values: object) -> None:
    session.execute(update(Guard).where(Guard.subject == subject).values(**values))


def try_lock(session: Session, key: str) -> None:
    """Take a transaction-level advisory lock on `key`, or raise TooManyTries if it is held.

    It does not wait, because guesses queued on a lock would tie up the workers that handle logins.
    """
    if not session.execute(_TRY, {"key": key}).scalar_one():
        raise TooManyTries(retry_after=1)
