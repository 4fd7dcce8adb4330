"""Failures of an account's factor, counted before the try by one conditional UPDATE."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from typing import Literal

from sqlalchemy import ColumnElement, and_, case, delete, exists, func, select, text, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import CodeExpired, TooManyTries
from services.identity.domain import waits
from services.identity.model.limits import Guard

FORGOTTEN_AFTER = timedelta(days=90)
PasswordGiven = Literal["password", "known-password", "own-password"]
"""Where a password was given: in a browser that is new to the account, in one it knows, or by one
who is logged in. Each is counted apart, so that strangers' guesses hold back strangers alone."""
_TRY = text("SELECT pg_try_advisory_xact_lock(hashtextextended(:key, 0))")


def claim(session: Session, subject: str, at: datetime, *, disables: bool = True) -> int | None:
    """Count a try as failed until it is known better; None when it may not be made now.

    Answers how many have failed in a row, this one included. The row stays locked until the
    transaction ends, so tries at one account go one by one. Without `disables` too many in a row
    make the waits long and never stop the factor.
    """
    most = waits.MOST_IN_ROW if disables else waits.MOST_IN_ROW - 1
    session.execute(
        insert(Guard)
        .values(
            subject=subject, in_row=0, in_window=0, window_from=at, not_before=at, touched_at=at
        )
        .on_conflict_do_nothing()
    )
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
    """Whether `claim` would let one try now; counts and locks nothing."""
    closed = exists().where(Guard.subject == subject, ~_may_try(at))
    return not session.scalar(select(closed))


def _is_stale(at: datetime) -> ColumnElement[bool]:
    return Guard.window_from <= at - waits.WINDOW


def _may_try(at: datetime) -> ColumnElement[bool]:
    return and_(
        Guard.in_row < waits.MOST_IN_ROW,
        Guard.not_before <= at,
        _is_stale(at) | (Guard.in_window < waits.MOST_IN_WINDOW),
    )


@contextmanager
def counted_try(session: Session, subject: str, at: datetime) -> Iterator[None]:
    """Count a try as failed before it is made, and clear the count when it was right.

    What was too old to be compared is no try. Raises TooManyTries.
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
    """What failed passwords count against: the address, known or not."""
    return f"{given}:{keyed_hash('login-address', email.lower())}"


def codes_of(person_id: str) -> str:
    """What failed codes of an account count against, whether from SMS, an app or paper.

    One count for all, so that a guesser does not get more tries by changing the method.
    """
    return f"code:{person_id}"


def record_success(session: Session, subject: str, at: datetime) -> None:
    """The try was right: nothing has failed in a row any more."""
    _set(session, subject, in_row=0, in_window=0, not_before=func.least(Guard.not_before, at))


def discard_try(session: Session, subject: str, at: datetime) -> None:
    """Nothing was compared, so nothing failed."""
    _set(
        session,
        subject,
        in_row=Guard.in_row - 1,
        in_window=Guard.in_window - 1,
        not_before=func.least(Guard.not_before, at),
    )


def seconds_left(session: Session, subject: str, at: datetime) -> int:
    """How long until a try may be made; a day when the factor is disabled."""
    guard = session.scalars(select(Guard).where(Guard.subject == subject)).one()
    if guard.in_row >= waits.MOST_IN_ROW:
        return 24 * 3600
    free_at = guard.not_before
    if guard.in_window >= waits.MOST_IN_WINDOW:
        free_at = max(free_at, guard.window_from + waits.WINDOW)
    return max(1, int((free_at - at).total_seconds()) + 1)


def forget_quiet(session: Session, at: datetime) -> int:
    """Erase counts nothing was added to for 90 days, unless they disable a factor."""
    gone = (
        delete(Guard)
        .where(Guard.touched_at < at - FORGOTTEN_AFTER, Guard.in_row < waits.MOST_IN_ROW)
        .returning(Guard.subject)
    )
    return len(session.execute(gone).all())


def _set(session: Session, subject: str, **values: object) -> None:
    session.execute(update(Guard).where(Guard.subject == subject).values(**values))


def take_turn(session: Session, key: str) -> None:
    """One at a time at a secret; who comes at the same moment is told so instead of waiting.

    Guesses that queued for a row lock would hold the workers that log everybody else in. Held until
    the transaction ends. Raises TooManyTries when another has the turn.
    """
    if not session.execute(_TRY, {"key": key}).scalar_one():
        raise TooManyTries(retry_after=1)
