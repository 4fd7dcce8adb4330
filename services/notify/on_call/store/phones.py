"""Queries for a utility's fallback phones and the state of its published schedule."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.messages import version_of
from services.notify.on_call.model import OnCallPhones


def phones(session: Session, utility: str) -> list[str]:
    """Return the fallback phones in calling order; empty if none are set."""
    named = select(OnCallPhones.phones).where(OnCallPhones.utility == utility)
    return list(session.scalar(named) or ())


def at_any_utility(session: Session) -> set[str]:
    """Return the fallback phones of all utilities."""
    return {phone for listed in session.scalars(select(OnCallPhones.phones)) for phone in listed}


def phones_version(session: Session, utility: str) -> str:
    """Return a version hash of the fallback phones."""
    return version_of({"phones": phones(session, utility)})


def set_phones(session: Session, utility: str, wanted: Sequence[str], at: datetime) -> None:
    """Replace the utility's fallback phones."""
    fresh = insert(OnCallPhones).values(
        utility=utility, revision=0, phones=list(wanted), changed_at=at
    )
    session.execute(
        fresh.on_conflict_do_update(
            index_elements=[OnCallPhones.utility],
            set_={"phones": fresh.excluded.phones, "changed_at": fresh.excluded.changed_at},
        )
    )


def next_revision(session: Session, utility: str, told_until: datetime | None, at: datetime) -> int:
    """Increment and return the schedule's revision.

    The row lock serialises concurrent publishers.
    """
    fresh = insert(OnCallPhones).values(
        utility=utility, revision=1, phones=[], changed_at=at, told_until=told_until
    )
    return session.execute(
        fresh.on_conflict_do_update(
            index_elements=[OnCallPhones.utility],
            set_={
                "revision": OnCallPhones.revision + 1,
                "told_until": fresh.excluded.told_until,
            },
        ).returning(OnCallPhones.revision)
    ).scalar_one()


def running_out(session: Session, before: datetime) -> Sequence[str]:
    """Return the utilities whose published schedule ends before `before`."""
    expiring = select(OnCallPhones.utility).where(OnCallPhones.told_until < before)
    return session.scalars(expiring.order_by(OnCallPhones.utility)).all()
