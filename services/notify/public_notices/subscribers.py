"""Queries for residents' subscriptions and their messages, and the unsubscribe token."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from itertools import compress
from typing import Any, NamedTuple

import shapely
from sqlalchemy import ColumnElement, delete, false, select, update
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash, same
from services.notify.delivery.model.deliveries import Attempt, Delivery
from services.notify.outages.areas import Area
from services.notify.public_notices.alert_texts import LEFT, UNKNOWN
from services.notify.public_notices.model import AlertChannel, AlertRun, PublicNotice, Subscription

ALERT, CODE, LINK = "public_notice_alert", "public_notice_code", "public_notice_link"
"""The keys of the messages to subscribers."""
_KEY_LENGTH, _PROOF_LENGTH = 16, 12
"""Hexadecimal digits. The token is short because every SMS carries it."""
_BY_SMS = Subscription.mobile != ""


def key_of(utility: str, recipient: str) -> str:
    """Return the pseudonym of a mobile number or e-mail address at a utility."""
    return keyed_hash("subscriber", f"{utility}:{recipient}")[:_KEY_LENGTH]


def stop_token(key: str) -> str:
    """Return the signed token that can only unsubscribe this recipient."""
    return key + keyed_hash("unsubscribe", key)[:_PROOF_LENGTH]


def key_in(token: str) -> str | None:
    """Return the recipient's key in an unsubscribe token, or None if the signature is invalid."""
    key = token[:_KEY_LENGTH]
    return key if token.isascii() and same(token, stop_token(key)) else None


def lock_all(session: Session, key: str) -> Sequence[Subscription]:
    """Lock and return a recipient's subscriptions, including unconfirmed ones."""
    own = select(Subscription).where(Subscription.recipient_key == key)
    return session.scalars(own.order_by(Subscription.subscription_id).with_for_update()).all()


def lock_with_siblings(session: Session, subscription_id: str) -> Sequence[Subscription]:
    """Lock and return all subscriptions of this subscription's recipient."""
    whose = select(Subscription.recipient_key).filter_by(subscription_id=subscription_id)
    key = session.scalar(whose)
    return lock_all(session, key) if key else []


def confirmed(session: Session, key: str) -> list[Subscription]:
    """Lock and return a recipient's confirmed subscriptions."""
    return [each for each in lock_all(session, key) if each.confirmed_at]


def count_in(session: Session, utility: str, area: Area) -> dict[AlertChannel, int]:
    """Count the recipients who have a confirmed address in the area."""
    rows = _inside(session, utility, area, Subscription.recipient_key, _BY_SMS)
    recipients = {key: by_sms for key, by_sms, *_ in rows}
    texts = sum(recipients.values())
    return {"sms": texts, "email": len(recipients) - texts}


def _inside(session: Session, utility: str, area: Area, *columns: Any) -> list[Any]:
    found = select(*columns, Subscription.lon, Subscription.lat)
    rows = session.execute(found.where(*_confirmed_at(utility), _in_box(area))).all()
    return list(compress(rows, _are_in(area, rows)))


def _are_in(area: Area, rows: Sequence[Any]) -> list[bool]:
    """Test rows that end with a longitude and a latitude."""
    return list(shapely.intersects_xy(area, [x[-2] for x in rows], [x[-1] for x in rows]))


def _confirmed_at(utility: str) -> list[ColumnElement[bool]]:
    return [Subscription.utility == utility, Subscription.confirmed_at.is_not(None)]


def _in_box(area: Area) -> ColumnElement[bool]:
    if area.is_empty:
        return false()
    west, south, east, north = area.bounds
    return Subscription.lat.between(south, north) & Subscription.lon.between(west, east)


class Candidate(NamedTuple):
    """A subscription that a notice may have news for."""

    subscription_id: str
    recipient_key: str
    last_sent: str | None
    is_inside: bool


def list_candidates(
    session: Session, run: AlertRun, outage_id: str, area: Area, limit: int
) -> list[Candidate]:
    """List a run's next subscriptions that are near the area, or were alerted of the outage."""
    mark = Subscription.last_sent[outage_id].astext
    columns = Subscription.subscription_id, Subscription.recipient_key, mark
    found = select(*columns, Subscription.lon, Subscription.lat).where(
        *_confirmed_at(run.utility),
        _BY_SMS if run.channel == "sms" else ~_BY_SMS,
        _in_box(area) | (mark != LEFT),
        Subscription.subscription_id > run.after,
    )
    rows = session.execute(found.order_by(Subscription.subscription_id).limit(limit)).all()
    return [Candidate(*row[:3], x) for row, x in zip(rows, _are_in(area, rows), strict=True)]


def leave(session: Session, notice: PublicNotice, area: Area) -> None:
    """Send nothing more about the notice's outage to the addresses in an area that it has left."""
    ids = [row[0] for row in _inside(session, notice.utility, area, Subscription.subscription_id)]
    for each in session.scalars(select(Subscription).where(Subscription.subscription_id.in_(ids))):
        if notice.outage_id in each.last_sent:
            each.last_sent = {**each.last_sent, notice.outage_id: LEFT}


def expire_alerts(session: Session, notice: PublicNotice, replaced: str, at: datetime) -> None:
    """Expire the unsent alerts of a `replaced` notice. Their recipients get the new one."""
    unsent = session.scalars(
        update(Delivery)
        .where(
            Delivery.execute_after.is_not(None),
            Delivery.cause.startswith(f"{ALERT}:{replaced}"),
            Delivery.state == "waiting",
        )
        .values(state="expired", problem="superseded", execute_after=None, updated_at=at)
        .returning(Delivery.recipient)
    )
    for recipient in unsent.all():
        for each in lock_all(session, key_of(notice.utility, recipient)):
            if notice.outage_id in each.last_sent:
                each.last_sent = {**each.last_sent, notice.outage_id: UNKNOWN}


def lock_by_mobile(session: Session, mobile: str) -> list[Sequence[Subscription]]:
    """Lock and return a number's subscriptions at each utility where it has any."""
    keys = session.scalars(select(Subscription.recipient_key).where(Subscription.mobile == mobile))
    return [own for key in sorted(set(keys)) if (own := lock_all(session, key))]


def erase(session: Session, rows: Sequence[Subscription]) -> None:
    """Delete all subscriptions of one recipient, with every message sent or queued for them."""
    _delete_deliveries(
        session,
        Delivery.recipient == (rows[0].mobile or rows[0].email),
        Delivery.utility == rows[0].utility,
        Delivery.message.in_((ALERT, CODE, LINK)),
    )
    for row in rows:
        session.delete(row)


def delete_unconfirmed(session: Session, before: datetime) -> int:
    """Delete old unconfirmed subscriptions with their confirmation messages; return the number."""
    stale = Subscription.confirmed_at.is_(None), Subscription.asked_at < before
    ids = session.scalars(
        delete(Subscription).where(*stale).returning(Subscription.subscription_id)
    )
    causes = [(f"{CODE}:{each}", f"{LINK}:{each}") for each in ids]
    if causes:
        _delete_deliveries(session, Delivery.cause.in_([each for two in causes for each in two]))
    return len(causes)


def _delete_deliveries(session: Session, *which: ColumnElement[bool]) -> None:
    gone = session.scalars(delete(Delivery).where(*which).returning(Delivery.id)).all()
    session.execute(delete(Attempt).where(Attempt.delivery_id.in_(gone)))
