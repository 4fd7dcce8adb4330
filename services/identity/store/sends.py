"""Rate limits on outgoing messages per recipient, IP address and day. The limits fail closed."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from sqlalchemy import delete, func, select, text
from sqlalchemy.orm import Session

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.keyed_hash import keyed_hash
from services.chassis.logging import logger
from services.identity.contract.errors import TooManySends
from services.identity.model.limits import Send
from services.identity.settings import identity_settings

RETENTION = timedelta(days=1)
log = logger(__name__)
DAY = timedelta(days=1)
Cause = Literal["stranger", "named", "owner", "resident"]
"""Who triggered a message: an anonymous client (`stranger`), an authenticated user writing to an
unverified recipient (`named`), one writing to themselves (`owner`), or an anonymous subscriber to
public notices (`resident`). Each has separate limits, so that none can exhaust another's.
"""


@dataclass(frozen=True)
class Limit:
    """A rate limit of `most` messages per `within`."""

    most: int
    within: timedelta


def subject(kind: str, value: str) -> str:
    """Return the rate limit key for a value, hashed so that no number or address is stored."""
    return f"{kind}:{keyed_hash(f'send:{kind}', value)[:32]}"


def claim(session: Session, counted: str, limits: list[Limit], at: datetime) -> None:
    """Count one message against the limits, or raise TooManySends without counting it."""
    session.execute(
        text("SELECT pg_advisory_xact_lock(hashtextextended(:subject, 0))"), {"subject": counted}
    )
    for limit in limits:
        since = at - limit.within
        recent = select(Send.at).where(Send.subject == counted, Send.at > since)
        number = session.scalar(select(func.count()).select_from(recent.subquery())) or 0
        if number >= limit.most:
            freeing = session.scalars(
                recent.order_by(Send.at.desc()).offset(limit.most - 1).limit(1)
            ).one()
            wait = freeing + limit.within - at
            raise TooManySends(retry_after=max(1, int(wait.total_seconds()) + 1))
    session.add(Send(send_id=new_id(), subject=counted, at=at))
    session.flush()


def purge_old(session: Session, at: datetime) -> int:
    """Delete records older than the longest rate limit window."""
    gone = delete(Send).where(Send.at < at - RETENTION).returning(Send.send_id)
    return len(session.execute(gone).all())


def claim_sms(work: Work, mobile: str, cause: Cause) -> None:
    """Count an SMS against the daily budget and the recipient's limits. Raises TooManySends."""
    try:
        claim(work.session, f"budget:{cause}", [Limit(_budget(cause), DAY)], work.now)
    except TooManySends:
        log.error("sms_budget_spent", cause=cause)
        raise
    claim(work.session, subject(f"number:{cause}", mobile), _per_receiver(), work.now)


def claim_new_number(work: Work, person_id: str) -> None:
    """Count a new mobile number entered by an account, to prevent SMS pumping.

    Raises TooManySends.
    """
    counted = subject("named-by", person_id)
    claim(work.session, counted, _per_receiver(), work.now)


def claim_mail(work: Work, email: str, cause: Cause) -> None:
    """Count an email against the recipient's limits, ignoring case. Raises TooManySends."""
    counted = subject(f"mail:{cause}", email.lower())
    claim(work.session, counted, _per_receiver(), work.now)


def claim_before_password(work: Work, address: str) -> None:
    """Count a message triggered by an anonymous client against its IP address.

    Raises TooManySends.
    """
    hourly = Limit(identity_settings().sends_per_address_hour, timedelta(hours=1))
    claim(work.session, subject("address", address), [hourly], work.now)


def claim_invitation(work: Work, sender: str) -> None:
    """Count an invitation against the daily limit of its firm or utility. Raises TooManySends."""
    daily = Limit(identity_settings().invitations_day, DAY)
    claim(work.session, subject("invitations", sender), [daily], work.now)


def ensure_due(work: Work, free_at: datetime) -> None:
    """Raise TooManySends, with the seconds remaining, if `free_at` has not been reached."""
    if work.now < free_at:
        raise TooManySends(retry_after=int((free_at - work.now).total_seconds()) + 1)


def _budget(cause: Cause) -> int:
    found = identity_settings()
    is_anonymous = cause in {"stranger", "resident"}
    return found.sends_day_before_password if is_anonymous else found.sends_day


def _per_receiver() -> list[Limit]:
    found = identity_settings()
    return [
        Limit(found.sends_per_number_ten_minutes, timedelta(minutes=10)),
        Limit(found.sends_per_number_day, DAY),
    ]
