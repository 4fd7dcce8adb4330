"""Queries for webhooks and their deliveries. A webhook is always locked before its deliveries."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, delete, exists, func, select, tuple_, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db import restores
from services.chassis.messages import Actor
from services.notify.contract.operations.webhooks import ListWebhookDeliveries
from services.notify.contract.webhook_errors import WebhookNotFound
from services.notify.directory.model import FirmStanding
from services.notify.webhooks.model import Webhook, WebhookDelivery
from services.notify.webhooks.rules import EXPIRY_WARNING, RETENTION

PURGE_BATCH_SIZE = 2000
_IS_PENDING = WebhookDelivery.state == "pending"


def _is_owned_by(actor: Actor) -> ColumnElement[bool]:
    return (Webhook.utility == actor.utility) & (Webhook.firm_id == actor.firm_id)


def _is_approved(utility: Any, firm_id: Any) -> ColumnElement[bool]:
    return exists().where(
        FirmStanding.utility == utility,
        FirmStanding.firm_id == firm_id,
        FirmStanding.status == "approved",
    )


def is_firm_approved(session: Session, actor: Actor) -> bool:
    return bool(session.scalar(select(_is_approved(actor.utility, actor.firm_id))))


def lock_owner(session: Session, actor: Actor) -> None:
    """Serialise the creation of an owner's webhooks, so that the limit holds."""
    name = f"webhooks:{actor.utility}:{actor.firm_id}"
    session.execute(select(func.pg_advisory_xact_lock(func.hashtextextended(name, 0))))


def list_of(session: Session, actor: Actor) -> Sequence[Webhook]:
    """Return the webhooks of the actor's firm, or of the utility, newest first."""
    owned = select(Webhook).where(_is_owned_by(actor))
    return session.scalars(owned.order_by(Webhook.created_at.desc())).all()


def get(session: Session, actor: Actor, webhook_id: str, *, lock: bool = False) -> Webhook:
    """Return one of the actor's webhooks. Raises WebhookNotFound."""
    one = select(Webhook).where(Webhook.webhook_id == webhook_id, _is_owned_by(actor))
    found = session.scalar(one.with_for_update() if lock else one)
    if found is None:
        raise WebhookNotFound
    return found


def lock_subscribers(session: Session, utility: str, firms: Collection[str]) -> Sequence[Webhook]:
    """Return the webhooks of these owners, locked against deletion only."""
    found = select(Webhook).where(Webhook.utility == utility, Webhook.firm_id.in_(firms))
    return session.scalars(found.with_for_update(read=True, key_share=True)).all()


def lock_started_by(session: Session, key_id: str) -> Sequence[Webhook]:
    """Lock and return the running webhooks that an API key created or resumed."""
    running = select(Webhook).where(Webhook.key_id == key_id, Webhook.paused.is_(None))
    return session.scalars(running.with_for_update()).all()


def lock_expiring(session: Session, now: datetime) -> Sequence[Webhook]:
    """Lock and return the running webhooks that have expired, or are due a warning of it."""
    needs_warning = (Webhook.expires_at <= now + EXPIRY_WARNING) & Webhook.warned_at.is_(None)
    due = select(Webhook).where(
        Webhook.paused.is_(None), (Webhook.expires_at <= now) | needs_warning
    )
    return session.scalars(due.with_for_update(skip_locked=True)).all()


def hand_over(session: Session, utility: str, firm_id: str, into: str) -> None:
    """Give a merged firm's webhooks to the firm that took it over, as with its API keys."""
    owned = update(Webhook).where(Webhook.utility == utility, Webhook.firm_id == firm_id)
    session.execute(owned.values(firm_id=into))


def count_pending(session: Session, webhook_id: str) -> int:
    """Return the number of deliveries that are waiting."""
    waiting = select(func.count()).where(WebhookDelivery.webhook_id == webhook_id, _IS_PENDING)
    return session.scalar(waiting) or 0


def add_deliveries(session: Session, rows: list[dict[str, Any]]) -> None:
    """Insert deliveries, skipping any change that its webhook already has."""
    session.execute(insert(WebhookDelivery).on_conflict_do_nothing(), rows)


def find_pending_test(session: Session, webhook_id: str) -> WebhookDelivery | None:
    """Return the test message that is waiting, if any."""
    own = select(WebhookDelivery).where(WebhookDelivery.webhook_id == webhook_id)
    return session.scalar(own.where(_IS_PENDING, WebhookDelivery.sequence == 0).limit(1))


def lock_due(
    session: Session, now: datetime, *, slow: bool
) -> tuple[Webhook, WebhookDelivery] | None:
    """Lock the webhook that has waited longest, and return it with its oldest due delivery."""
    is_due = _IS_PENDING & (WebhookDelivery.next_at <= now)
    webhook = session.scalar(
        select(Webhook)
        .where(
            Webhook.paused.is_(None),
            ~restores.is_paused(Webhook.utility),
            Webhook.slow == slow,
            Webhook.next_at <= now,
            Webhook.leased_until.is_(None) | (Webhook.leased_until <= now),
            (Webhook.firm_id == "") | _is_approved(Webhook.utility, Webhook.firm_id),
            exists().where(WebhookDelivery.webhook_id == Webhook.webhook_id, is_due),
        )
        .order_by(Webhook.next_at)
        .limit(1)
        .with_for_update(of=Webhook, skip_locked=True, key_share=True)
    )
    if webhook is None:
        return None
    own = select(WebhookDelivery).where(WebhookDelivery.webhook_id == webhook.webhook_id, is_due)
    delivery = session.scalar(own.order_by(WebhookDelivery.sequence).limit(1))
    return (webhook, delivery) if delivery else None


def queue_again(
    session: Session,
    webhook_id: str,
    now: datetime,
    *,
    delivery_id: str | None = None,
    since: datetime | None = None,
) -> int:
    """Make deliveries due now: one, all changes since a time, or else those that are waiting."""
    which = _IS_PENDING
    if delivery_id:
        which = WebhookDelivery.delivery_id == delivery_id
    elif since:
        which = (WebhookDelivery.created_at >= since) & (WebhookDelivery.sequence > 0)
    again = update(WebhookDelivery).where(WebhookDelivery.webhook_id == webhook_id, which)
    again = again.values(state="pending", next_at=now, rejected_since=None)
    return len(session.execute(again.returning(WebhookDelivery.delivery_id)).all())


def list_deliveries(
    session: Session,
    request: ListWebhookDeliveries,
    before: tuple[datetime, int] | None,
    limit: int,
) -> Sequence[WebhookDelivery]:
    """Return a webhook's deliveries before a (time, sequence), newest first."""
    order = (WebhookDelivery.created_at, WebhookDelivery.sequence)
    found = select(WebhookDelivery).where(WebhookDelivery.webhook_id == request.webhook_id)
    if request.state:
        found = found.where(WebhookDelivery.state == request.state)
    if before:
        found = found.where(tuple_(*order) < before)
    return session.scalars(found.order_by(*(each.desc() for each in order)).limit(limit)).all()


def erase_references(session: Session, webhook_id: str, case_ids: Collection[str]) -> None:
    """Erase the firm's own reference, the only free text, from the deliveries about these cases."""
    about = WebhookDelivery.payload["data"]["case_id"].as_string().in_(case_ids)
    found = select(WebhookDelivery).where(WebhookDelivery.webhook_id == webhook_id, about)
    for delivery in session.scalars(found):
        data = {**delivery.payload["data"], "own_reference": ""}
        delivery.payload = {**delivery.payload, "data": data}


def purge(session: Session, now: datetime) -> int:
    """Delete a batch of deliveries older than `RETENTION`, sent or not."""
    old = select(WebhookDelivery.delivery_id).where(WebhookDelivery.created_at < now - RETENTION)
    gone = delete(WebhookDelivery).where(
        WebhookDelivery.delivery_id.in_(old.limit(PURGE_BATCH_SIZE))
    )
    return len(session.execute(gone.returning(WebhookDelivery.delivery_id)).all())
