"""Send times of rate-limited SMS. They are stored on the deliveries, so all replicas share them."""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from services.notify.delivery.messages.rendering import sms_of
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.rules.text_pace import LATEST, TextPace


def reserve(session: Session, row: Delivery, pace: TextPace, now: datetime) -> datetime | None:
    """Return the time until which a locked, due delivery must wait, or None to send it now.

    A delivery that was postponed to its slot uses that slot. A retry takes a new one.
    """
    if row.slot_at and row.slot_at == row.execute_after and now - row.slot_at <= LATEST:
        return None
    session.execute(select(func.pg_advisory_xact_lock(func.hashtextextended("text-slots", 0))))
    last = session.scalar(select(func.max(Delivery.slot_at)))
    slot = row.slot_at = pace.slot_after(last, now, _text_of(row))
    session.flush()
    return slot if slot > now else None


def _text_of(row: Delivery) -> str:
    """Return the SMS without the utility's name and wording; empty if it has a secret."""
    with suppress(KeyError):
        return sms_of(row.message, row.language, {"utility": "", **row.values})
    return ""
