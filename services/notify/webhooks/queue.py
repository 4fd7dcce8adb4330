"""Queueing of deliveries, and pausing of a webhook."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from services.cases.contract.types.feed import Change
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.outbound import parse
from services.chassis.wake import wake
from services.notify.contract.types.webhooks import PauseReason
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.webhooks import rules, store
from services.notify.webhooks.model import Webhook, WebhookDelivery

FOR_STAFF = {
    "webhook_expiring": "webhook_expiring_staff",
    "webhook_secret_issued": "webhook_secret_issued_staff",
    "webhook_stopped": "webhook_stopped_staff",
}


def add_changes(work: Work, webhook: Webhook, changes: Sequence[Change]) -> None:
    rows = []
    for change in changes:
        if not webhook.types or change.type in webhook.types:
            data = change.model_dump(mode="json")
            payload = {"type": change.type, "timestamp": data["at"], "data": data}
            position = {"change_id": change.id, "sequence": change.sequence}
            rows.append({**_new_delivery(work, webhook, payload), **position})
    if rows:
        store.add_deliveries(work.session, rows)
        wake_worker(work, webhook)


def add_test(work: Work, webhook: Webhook) -> WebhookDelivery:
    data = {"webhook_id": webhook.webhook_id}
    payload = {"type": rules.TEST, "timestamp": work.now.isoformat(), "data": data}
    delivery = WebhookDelivery(**_new_delivery(work, webhook, payload), sequence=0)
    work.session.add(delivery)
    return delivery


def wake_worker(work: Work, webhook: Webhook) -> None:
    """Wake a worker for the webhook after the commit."""
    worker = "deliver_slow_webhooks" if webhook.slow else "deliver_webhooks"
    work.after_commit.append(partial(wake, worker, 1))


def audit_fields(webhook: Webhook) -> dict[str, Any]:
    """Return the arguments of `Work.record`. The URL's path is omitted: it may hold a token."""
    facts = {"name": webhook.name, "address": parse(webhook.url).origin}
    return {"chain": f"webhook:{webhook.webhook_id}", "utility": webhook.utility, "facts": facts}


def stop(work: Work, webhook: Webhook, why: PauseReason) -> None:
    """Pause a webhook that its owner did not pause, and mail the owner."""
    webhook.paused = why
    work.record("webhook_paused", **audit_fields(webhook))
    mail_owner(work, webhook, "webhook_stopped")


def mail_owner(work: Work, webhook: Webhook, message: str, **more: str) -> None:
    """Mail the firm's own address, or the administrators if the webhook is the utility's."""
    page = f"/webhooks/{webhook.webhook_id}"
    if webhook.firm_id:
        link = links.contractor(f"/foretak{page}")
        owner = capacities.firm(webhook.firm_id)
    else:
        message, link = FOR_STAFF[message], links.operator(page)
        owner = capacities.role("administrator")
    values = {"name": webhook.name, "link": link, **more}
    queue_message(work, message, [owner], lambda _: values, about=new_id(), utility=webhook.utility)


def _new_delivery(work: Work, webhook: Webhook, payload: dict[str, Any]) -> dict[str, Any]:
    return {
        "delivery_id": f"msg_{new_id()}",
        "webhook_id": webhook.webhook_id,
        "payload": payload,
        "state": "pending",
        "created_at": work.now,
        "next_at": work.now,
        "attempt_count": 0,
        "attempts": [],
    }
