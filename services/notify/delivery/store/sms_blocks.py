"""Queries for the phones that have blocked our SMS. Evidence may arrive late; the newest wins."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import delete, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.notify.delivery.model.deliveries import SmsBlock
from services.notify.directory.model import Contact


def record(session: Session, phone: str, at: datetime, *, blocked: bool) -> None:
    """Record that the phone did or did not block our SMS at `at`."""
    state = {"blocked": blocked, "since": at}
    is_news = (SmsBlock.blocked != blocked) & (SmsBlock.since <= at)
    row = insert(SmsBlock).values(phone=phone, **state)
    session.execute(row.on_conflict_do_update(index_elements=["phone"], set_=state, where=is_news))


def clear(session: Session, phone: str, sent_at: datetime) -> None:
    """End an earlier block, because an SMS was delivered. Stores nothing about other phones."""
    earlier = SmsBlock.phone == phone, SmsBlock.blocked, SmsBlock.since <= sent_at
    session.execute(update(SmsBlock).where(*earlier).values(blocked=False, since=sent_at))


def blocked_since(session: Session) -> dict[str, datetime]:
    """Return the blocked phones, with the time at which each block was found."""
    found = select(SmsBlock.phone, SmsBlock.since).where(SmsBlock.blocked)
    return {row.phone: row.since for row in session.execute(found)}


def delete_unknown(session: Session, spared: Collection[str]) -> None:
    """Delete the numbers that are neither a user's nor in `spared`."""
    is_users = select(Contact).where(Contact.mobile == SmsBlock.phone).exists()
    unknown = select(SmsBlock.phone).where(~is_users, SmsBlock.phone.not_in(spared))
    free = unknown.with_for_update(of=SmsBlock, skip_locked=True).correlate(None)
    session.execute(delete(SmsBlock).where(SmsBlock.phone.in_(free)))
