"""Rejected provider accounts, and the deliveries that wait for them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, delete, func, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.notify.delivery.model.deliveries import Delivery, RejectedAccount
from services.notify.delivery.rules.account_faults import (
    LONGEST_WAIT,
    SHORTEST_PAUSE,
    Account,
    pause_before_probe,
)
from services.notify.delivery.rules.delivery import DEFAULT_LIFETIME, Channel
from services.notify.delivery.rules.outcome import AccountFault

_UNSYNCHRONIZED = {"synchronize_session": False}


def find(session: Session, account: Account) -> RejectedAccount | None:
    """Return the account's current fault, if any."""
    return session.get(RejectedAccount, account, populate_existing=True)


def list_all(session: Session) -> Sequence[RejectedAccount]:
    """Return all current faults, oldest first."""
    return session.scalars(select(RejectedAccount).order_by(RejectedAccount.since)).all()


def record(session: Session, account: Account, fault: AccountFault, now: datetime) -> datetime:
    """Insert or update an account fault; return when the account is next tested with a send."""
    known = find(session, account)
    probe_at = now + pause_before_probe(now - (known.since if known else now))
    latest = {
        "setting": fault.setting,
        "problem": fault.problem,
        "tried_at": now,
        "probe_at": probe_at,
    }
    session.execute(
        insert(RejectedAccount)
        .values(account=account, since=now, **latest)
        .on_conflict_do_update(index_elements=["account"], set_=latest)
    )
    return probe_at


def clear(session: Session, account: Account) -> bool:
    """Close the account's fault; returns whether it had one."""
    closed = delete(RejectedAccount).where(RejectedAccount.account == account)
    return session.scalar(closed.returning(RejectedAccount.account)) is not None


def take_probe(session: Session, fault: RejectedAccount, now: datetime, *, early: bool) -> bool:
    """Reserve a paused channel's next test send; False if it is not due or already reserved.

    `early` is for a new one-time code, whose owner is waiting for it. `deliveries._IS_HELD` has the
    same condition.
    """
    is_due = RejectedAccount.probe_at <= now
    if early:
        is_due |= RejectedAccount.tried_at <= now - SHORTEST_PAUSE
    taken = (
        update(RejectedAccount)
        .where(RejectedAccount.account == fault.account, is_due)
        .values(tried_at=now, probe_at=now + pause_before_probe(now - fault.since))
        .returning(RejectedAccount.account)
    )
    return session.scalar(taken, execution_options=_UNSYNCHRONIZED) is not None


def probe_now(session: Session, now: datetime) -> int:
    """Make every rejected account due for a test send now; return the number of accounts."""
    due = update(RejectedAccount).values(probe_at=now).returning(RejectedAccount.account)
    return len(session.scalars(due).all())


def count_waiting(session: Session, utility: str, account: Account) -> int:
    """Return how many of the utility's deliveries wait for the account."""
    own = select(func.count()).where(Delivery.utility == utility, *_waiting(account))
    return session.scalar(own) or 0


def extend_waiting(session: Session, channel: Channel, now: datetime) -> None:
    """Restart the default lifetime of the deliveries that waited for a paused channel.

    Messages with a secret, such as one-time codes, and those with a shorter lifetime still expire.
    """
    _update_waiting(
        session,
        channel,
        Delivery.sealed.is_(None),
        Delivery.expires_at >= Delivery.created_at + DEFAULT_LIFETIME,
        Delivery.created_at > now - LONGEST_WAIT,
        expires_at=func.greatest(Delivery.expires_at, now + DEFAULT_LIFETIME),
    )


def requeue_probes(session: Session, channel: Channel) -> None:
    """Return the deliveries that tested a paused channel to their original place in the queue."""
    was_probe = (Delivery.attempts == 0) & Delivery.problem.is_not(None)
    _update_waiting(session, channel, was_probe, execute_after=Delivery.created_at)


def _waiting(account: Account) -> list[ColumnElement[bool]]:
    return [
        Delivery.execute_after.is_not(None),  # selects the partial index
        Delivery.state == "waiting",
        Delivery.channel == account,
        Delivery.urgency != "emergency",
    ]


def _update_waiting(
    session: Session, channel: Channel, *conditions: ColumnElement[bool], **values: object
) -> None:
    """Update a channel's waiting deliveries, skipping locked rows to avoid a deadlock.

    The workers that locked them may be waiting for this transaction's account fault row.
    """
    free = select(Delivery.id).where(*_waiting(channel), *conditions)
    changed = update(Delivery).where(Delivery.id.in_(free.with_for_update(skip_locked=True)))
    session.execute(changed.values(values), execution_options=_UNSYNCHRONIZED)
