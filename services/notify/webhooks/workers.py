"""Background workers that send deliveries. No transaction is open during a request.

A webhook is leased for each request, so it occupies at most one worker. Failing and slow receivers
have their own workers, so they cannot delay the others.
"""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import asdict
from datetime import timedelta

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.messages import Actor, is_practice
from services.chassis.seal import unseal
from services.chassis.wake import wake
from services.notify.contract.types.webhooks import WebhookAttempt
from services.notify.settings import seal_settings
from services.notify.webhooks import client, queue, rules, store
from services.notify.webhooks.model import Webhook, WebhookDelivery
from services.notify.webhooks.rules import Outcome

LEASE = timedelta(seconds=60)
"""After this, a delivery whose worker died is sent again."""
SYSTEM = Actor.system("notify")


def deliver_webhooks() -> int:
    """Send one delivery to a receiver that answered promptly last time; return 0 if none is due."""
    return _deliver(slow=False)


def deliver_slow_webhooks() -> int:
    """Send one delivery to a failing or slow receiver; return 0 if none is due."""
    return _deliver(slow=True)


def _deliver(*, slow: bool) -> int:
    with begin(SYSTEM) as work:
        due = store.lock_due(work.session, work.now, slow=slow)
        if due is None:
            return 0
        webhook, delivery = due
        lease = webhook.leased_until = work.now + LEASE
    # If this receiver hangs, another worker must already be looking for the next webhook.
    wake("deliver_slow_webhooks" if slow else "deliver_webhooks", 1)
    outcome = _send(webhook, delivery)
    with begin(SYSTEM) as work:
        leased = work.session.get(Webhook, webhook.webhook_id, with_for_update={"key_share": True})
        if leased is not None and leased.leased_until == lease:
            leased.leased_until = None
            if sent := work.session.get(WebhookDelivery, delivery.delivery_id):
                _update_delivery(work, sent, outcome)
                _update_webhook(work, leased, outcome, is_test=sent.change_id is None)
    return 1


def _send(webhook: Webhook, delivery: WebhookDelivery) -> Outcome:
    if is_practice(webhook.utility):
        return Outcome(None, "target_not_allowed", 0)
    now, sealed = clock.now(), [webhook.sealed_secret]
    overlaps = webhook.rotated_at and now < webhook.rotated_at + rules.SECRET_OVERLAP
    if webhook.sealed_previous and overlaps:
        sealed.append(webhook.sealed_previous)
    try:
        keys = [unseal(sealed[0], seal_settings().seal_private_key)]
    except ValueError:
        return Outcome(None, "secret_unreadable", 0)
    with suppress(ValueError):  # the previous secret may have been replaced for that reason
        keys += [unseal(each, seal_settings().seal_private_key) for each in sealed[1:]]
    body = json.dumps(delivery.payload, separators=(",", ":")).encode()
    headers = rules.signed_headers(keys, delivery.delivery_id, now, body)
    return client.post(webhook.url, webhook.firm_id, headers, body)


def _update_delivery(work: Work, delivery: WebhookDelivery, outcome: Outcome) -> None:
    """Log the attempt. Only a rejected message lets later ones pass; an outage keeps the order."""
    attempt = WebhookAttempt(at=work.now, **asdict(outcome)).model_dump(mode="json")
    delivery.attempts = [*delivery.attempts, attempt][-rules.LOGGED_ATTEMPTS :]
    delivery.attempt_count += 1
    if outcome.failure is None:
        delivery.state = "delivered"
    elif delivery.change_id is None:
        delivery.state = "failed"
    elif outcome.is_rejection:
        delivery.rejected_since = delivery.rejected_since or work.now
        delivery.next_at = work.now + 2 * rules.retry_delay(delivery.attempt_count)
        if work.now - delivery.rejected_since >= rules.RETRY_PERIOD:
            delivery.state = "failed"


def _update_webhook(work: Work, webhook: Webhook, outcome: Outcome, *, is_test: bool) -> None:
    webhook.slow = outcome.failure is not None or outcome.milliseconds > rules.SLOW_MILLISECONDS
    if outcome.failure is None:
        webhook.failures, webhook.failing_since, webhook.next_at = 0, None, work.now
        queue.wake_worker(work, webhook)
    elif not is_test:
        webhook.failures += 1
        webhook.failing_since = webhook.failing_since or work.now
        webhook.next_at = work.now + rules.retry_delay(webhook.failures)
        has_failed_long = work.now - webhook.failing_since >= rules.RETRY_PERIOD
        if webhook.paused is None and (outcome.is_gone or has_failed_long):
            queue.stop(work, webhook, "gone" if outcome.is_gone else "failing")
