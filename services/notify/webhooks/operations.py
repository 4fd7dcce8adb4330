"""RPC operations for managing webhooks. The contract lists their errors."""

from __future__ import annotations

from datetime import datetime
from typing import get_args

from services.cases.contract.types.feed import ChangeType
from services.chassis import outbound
from services.chassis.db import cursors
from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import (
    Actor,
    FieldError,
    InvalidRequest,
    Nothing,
    is_practice,
)
from services.chassis.seal import seal
from services.notify.contract.operations.webhooks import (
    CreateWebhook,
    DeleteWebhook,
    GetWebhook,
    ListWebhookDeliveries,
    ListWebhooks,
    PauseWebhook,
    ReplayWebhook,
    ResumeWebhook,
    RotateWebhookSecret,
    SendWebhookTest,
)
from services.notify.contract.types.webhooks import (
    WebhookDeliveries,
    WebhookDeliveryView,
    WebhookReplay,
    Webhooks,
    WebhookView,
    WebhookWithSecret,
)
from services.notify.contract.webhook_errors import (
    TooManyWebhooks,
    WebhookDeliveryNotFound,
    WebhookFirmNotApproved,
    WebhookInPractice,
    WebhookPaused,
)
from services.notify.webhooks import client, queue, rules, store
from services.notify.webhooks.model import Webhook
from services.notify.webhooks.views import delivery_view, webhook_view

KEY_ROLE = "webhook_manager"
"""The role of an API key with the scope `webhooks:manage`."""
PAGE_SIZE = 50


def create_webhook(request: CreateWebhook, work: Work) -> WebhookWithSecret:
    """Create a webhook. The secret is returned once and stored sealed."""
    actor = work.actor
    if is_practice(actor.utility):
        raise WebhookInPractice
    _ensure_valid(request, actor)
    _ensure_firm_approved(work)
    store.lock_owner(work.session, actor)
    if len(store.list_of(work.session, actor)) >= rules.MAX_WEBHOOKS:
        raise TooManyWebhooks(most=rules.MAX_WEBHOOKS)
    secret = rules.new_secret()
    webhook = Webhook(
        webhook_id=new_id(),
        utility=actor.utility,
        firm_id=actor.firm_id,
        name=request.name,
        url=request.url,
        types=sorted(set(request.types)),
        sealed_secret=seal(secret),
        key_id=_key_id(actor),
        created_at=work.now,
        expires_at=work.now + rules.LIFETIME,
        paused="by_owner" if request.paused else None,
        failures=0,
        slow=False,
        next_at=work.now,
    )
    work.session.add(webhook)
    work.record("webhook_created", **queue.audit_fields(webhook))
    return _issue_secret(work, webhook, secret)


def list_webhooks(_request: ListWebhooks, work: Work) -> Webhooks:
    found = store.list_of(work.session, work.actor)
    return Webhooks(items=[webhook_view(work.session, webhook) for webhook in found])


def get_webhook(request: GetWebhook, work: Work) -> WebhookView:
    return webhook_view(work.session, store.get(work.session, work.actor, request.webhook_id))


def delete_webhook(request: DeleteWebhook, work: Work) -> Nothing:
    webhook = _lock(work, request.webhook_id)
    work.record("webhook_deleted", **queue.audit_fields(webhook))
    work.session.delete(webhook)
    return Nothing()


def pause_webhook(request: PauseWebhook, work: Work) -> WebhookView:
    """Stop sending; a request that is under way still finishes."""
    webhook = _lock(work, request.webhook_id)
    if webhook.paused is None:
        webhook.paused = "by_owner"
        work.record("webhook_paused", **queue.audit_fields(webhook))
    return webhook_view(work.session, webhook)


def resume_webhook(request: ResumeWebhook, work: Work) -> WebhookView:
    """Renew the webhook and send its waiting deliveries now, whether or not it was paused."""
    webhook = _lock(work, request.webhook_id)
    _ensure_firm_approved(work)
    webhook.paused, webhook.failures, webhook.failing_since = None, 0, None
    webhook.key_id = _key_id(work.actor) or webhook.key_id
    if webhook.expires_at:
        webhook.expires_at, webhook.warned_at = work.now + rules.LIFETIME, None
    store.queue_again(work.session, webhook.webhook_id, work.now)
    _send_now(work, webhook)
    work.record("webhook_resumed", **queue.audit_fields(webhook))
    return webhook_view(work.session, webhook)


def rotate_webhook_secret(request: RotateWebhookSecret, work: Work) -> WebhookWithSecret:
    webhook, secret = _lock(work, request.webhook_id), rules.new_secret()
    webhook.sealed_previous, webhook.sealed_secret = webhook.sealed_secret, seal(secret)
    webhook.rotated_at = work.now
    work.record("webhook_secret_rotated", **queue.audit_fields(webhook))
    return _issue_secret(work, webhook, secret)


def send_webhook_test(request: SendWebhookTest, work: Work) -> WebhookDeliveryView:
    """Queue a test ahead of the other deliveries, unless one is already waiting."""
    webhook = _lock(work, request.webhook_id)
    _ensure_firm_approved(work)
    if webhook.paused:
        raise WebhookPaused
    test = store.find_pending_test(work.session, webhook.webhook_id)
    _send_now(work, webhook)
    return delivery_view(webhook, test or queue.add_test(work, webhook))


def replay_webhook(request: ReplayWebhook, work: Work) -> WebhookReplay:
    """Queue deliveries again under their original ids."""
    webhook = _lock(work, request.webhook_id)
    if bool(request.delivery_id) == bool(request.since):
        raise InvalidRequest(errors=[FieldError(field="since", code="webhook_replay_which")])
    queued = store.queue_again(
        work.session,
        webhook.webhook_id,
        work.now,
        delivery_id=request.delivery_id,
        since=request.since,
    )
    if request.delivery_id and not queued:
        raise WebhookDeliveryNotFound
    _send_now(work, webhook)
    work.record("webhook_replayed", **queue.audit_fields(webhook))
    return WebhookReplay(queued=queued)


def list_webhook_deliveries(request: ListWebhookDeliveries, work: Work) -> WebhookDeliveries:
    """Return a page of the delivery log. Raises InvalidRequest for a malformed cursor."""
    webhook = store.get(work.session, work.actor, request.webhook_id)
    rows = store.list_deliveries(work.session, request, _read_cursor(request.cursor), PAGE_SIZE + 1)
    page, following = paginate(
        rows, PAGE_SIZE, lambda last: cursors.write(last.created_at, str(last.sequence))
    )
    return WebhookDeliveries(items=[delivery_view(webhook, row) for row in page], next=following)


def _issue_secret(work: Work, webhook: Webhook, secret: str) -> WebhookWithSecret:
    """Return the secret, and mail the owner in case the caller acts without authority."""
    host = outbound.parse(webhook.url).host
    queue.mail_owner(work, webhook, "webhook_secret_issued", created_by=work.actor.name, host=host)
    return WebhookWithSecret(**dict(webhook_view(work.session, webhook)), secret=secret)


def _key_id(actor: Actor) -> str | None:
    return actor.session_id if actor.has(KEY_ROLE) else None


def _lock(work: Work, webhook_id: str) -> Webhook:
    return store.get(work.session, work.actor, webhook_id, lock=True)


def _send_now(work: Work, webhook: Webhook) -> None:
    webhook.next_at = work.now
    queue.wake_worker(work, webhook)


def _ensure_firm_approved(work: Work) -> None:
    if work.actor.firm_id and not store.is_firm_approved(work.session, work.actor):
        raise WebhookFirmNotApproved


def _ensure_valid(request: CreateWebhook, actor: Actor) -> None:
    errors = []
    try:
        outbound.check(request.url, client.allowed_origins(actor.firm_id))
    except outbound.TargetRefused as refused:
        errors.append(FieldError(field="url", code=refused.code))
    if not set(request.types) <= set(get_args(ChangeType)):
        errors.append(FieldError(field="types", code="webhook_type_unknown"))
    if errors:
        raise InvalidRequest(errors=errors)


def _read_cursor(cursor: str) -> tuple[datetime, int] | None:
    found = cursors.read_time(cursor)
    return (found[0], cursors.number(found[1])) if found else None
