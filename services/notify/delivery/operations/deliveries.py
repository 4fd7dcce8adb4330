"""Operations on deliveries: status callbacks, listing, resending and previews."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Literal

from services.chassis import tracing
from services.chassis.db.cursors import paginate
from services.chassis.db.wording import current_wordings
from services.chassis.db.work import Work
from services.chassis.i18n import LANGUAGES
from services.chassis.logging import logger
from services.chassis.messages import Nothing
from services.chassis.norway import mask_phone
from services.notify.contract.errors import DeliveryNotFound, MessageNotFound, NotSentAgain
from services.notify.contract.operations.deliveries import (
    CheckChannels,
    ListDeliveries,
    ListFailedDeliveries,
    ListMessages,
    PreviewMessage,
    RecordDeliveryStatus,
    ResendDelivery,
)
from services.notify.contract.roles import CASE_HANDLERS
from services.notify.contract.types.deliveries import (
    AccountFaultView,
    Channels,
    ChannelView,
    Deliveries,
    DeliveryRow,
    MessageKeys,
    MessagePreview,
    MessageSummary,
)
from services.notify.delivery import paging
from services.notify.delivery.enqueue import send
from services.notify.delivery.locked_delivery import LockedDelivery
from services.notify.delivery.messages import previews
from services.notify.delivery.messages.catalogue import messages
from services.notify.delivery.messages.topics import topic_of
from services.notify.delivery.messages.wording import is_editable
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.providers.rejected_accounts import note_rejected
from services.notify.delivery.rules.callback import CALL_ENDED, state_for_status
from services.notify.delivery.rules.delivery import DEFAULT_LIFETIME
from services.notify.delivery.rules.outcome import AccountFault, NotTaken
from services.notify.delivery.rules.telephone_errors import classify, provider_of
from services.notify.delivery.store import account_faults, callbacks, deliveries, failed_deliveries
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.settings import text_price_ore

log = logger(__name__)
HEALTH_SAMPLE_SIZE = 200
"""The number of recent deliveries from which channel health is judged."""
ARRIVED = {"sms": {"delivered"}, "email": {"sent", "delivered"}}
"""The states that count as delivered. For e-mail, only the server's acceptance is known."""


def record_delivery_status(request: RecordDeliveryStatus, work: Work) -> Nothing:
    """Apply a provider's status callback. Idempotent and order-independent; ignores unknown
    statuses.

    A callback may arrive before the provider's response, or instead of it. `delivery_id` then
    identifies the delivery; without it, the callback is stored until the response arrives.
    """
    state = state_for_status(request.status)
    if state is None:
        log.info("unknown_status", status_known=False)
        return Nothing()
    callbacks.lock_provider_id(work.session, request.provider_id)
    if callbacks.is_resent(work.session, request.provider_id):
        return Nothing()
    delivery = LockedDelivery.load_by_provider_id(work, request.provider_id, request.delivery_id)
    if delivery is not None:
        if state == "failed" and _resend_if_our_fault(delivery, request):
            return Nothing()
        delivery.advance(state, request.error)
        if request.status == CALL_ENDED:
            paging.hooks().call_ended(work, delivery.row)
    else:
        callbacks.add_early(work.session, request.provider_id, state, request.error, work.now)
    return Nothing()


def _resend_if_our_fault(delivery: LockedDelivery, request: RecordDeliveryStatus) -> bool:
    """Raise the alarm for an account fault, and return whether the message is sent again.

    The channel is not paused: the provider would accept the probe, and so end the pause.
    """
    row, provider = delivery.row, provider_of(request.error)
    outcome = classify(request.error, row.recipient, f"{provider} {request.error}")
    if isinstance(outcome, AccountFault):
        note_rejected(provider, row.channel, outcome.setting)
    return isinstance(outcome, NotTaken) and delivery.resend(request.provider_id, outcome.problem)


def list_deliveries(request: ListDeliveries, work: Work) -> Deliveries:
    """List the utility's deliveries, newest first, with masked addresses."""
    rows = deliveries.list_page(
        work.session,
        work.actor.utility,
        request.cursor,
        request.limit + 1,
        failed=request.failed,
    )
    shown, cursor = paginate(rows, request.limit, lambda last: last.id)
    return Deliveries(
        items=[_view(row) for row in shown],
        next=cursor,
        faults=[
            AccountFaultView(
                account=fault.account,
                setting=fault.setting,
                problem=fault.problem,
                since=fault.since,
                waiting=account_faults.count_waiting(
                    work.session, work.actor.utility, fault.account
                ),
            )
            for fault in account_faults.list_all(work.session)
        ],
    )


def list_failed_deliveries(request: ListFailedDeliveries, work: Work) -> Deliveries:
    if not work.actor.has(*CASE_HANDLERS):
        return Deliveries(items=[])
    failed = failed_deliveries.list_of_case(work.session, work.actor.utility, request.case_id)
    return Deliveries(items=[_view(row) for row in failed])


def resend_delivery(request: ResendDelivery, work: Work) -> Nothing:
    row = deliveries.lock(work.session, request.delivery_id)
    if row is None or row.utility != work.actor.utility:
        raise DeliveryNotFound
    if not _may_be_resent(row):
        raise NotSentAgain
    row.resent_at = work.now
    again = replace(
        NewDelivery.copy_of(row),
        cause=f"{row.cause}:again:{row.id}",
        trace=work.trace,
        traceparent=tracing.traceparent(),
        expires_at=work.now + DEFAULT_LIFETIME,
        subject=None,
        while_case=None,
        while_status=None,
    )
    send(work, [again])
    work.record("delivery_resent", chain=f"delivery:{row.id}", facts={"message": row.message})
    return Nothing()


def _may_be_resent(row: Delivery) -> bool:
    """A failed delivery can be resent once, unless it held a secret, which has been erased."""
    kind = messages().get(row.message)
    return row.state == "failed" and row.resent_at is None and kind is not None and not kind.secret


def list_messages(request: ListMessages, work: Work) -> MessageKeys:
    """List the SMS and e-mail templates that match the search. Call-only templates have no text."""
    own = current_wordings(work.session, work.actor.utility)
    words = request.q.casefold().split()
    found = [
        MessageSummary(
            key=key,
            topic=topic_of(key),
            channels=channels,
            editable=is_editable(kind),
            reworded=list(own.get(key, ())),
        )
        for key, kind in messages().items()
        if (channels := [each for each in kind.channels if each != "call"])
        and kind.contains(words, own.get(key, {}))
    ]
    return MessageKeys(items=[each.key for each in found], templates=found)


def preview_message(request: PreviewMessage, work: Work) -> MessagePreview:
    """Render a template with example values in every language and channel.

    Raises MessageNotFound.
    """
    kind = messages().get(request.key)
    if kind is None:
        raise MessageNotFound
    utility = contacts.find_utility(work.session, work.actor.utility)
    sender = utility.name if utility else ""
    own = current_wordings(work.session, work.actor.utility).get(kind.key, {})
    texts = [
        text
        for language in LANGUAGES
        for text in previews.texts_of(kind, language, sender, text_price_ore(), own.get(language))
    ]
    return MessagePreview(
        key=kind.key, can_wait=kind.can_wait, texts=texts, editable=is_editable(kind)
    )


def check_channels(_request: CheckChannels, work: Work) -> Channels:
    """Return the health of SMS and e-mail, judged by recent deliveries."""
    rows = deliveries.list_page(work.session, work.actor.utility, "", HEALTH_SAMPLE_SIZE)
    return Channels(items=[_channel("sms", rows), _channel("email", rows)])


def _channel(channel: Literal["sms", "email"], newest_first: Sequence[Delivery]) -> ChannelView:
    own = [row for row in newest_first if row.channel == channel]
    arrived = next((n for n, row in enumerate(own) if row.state in ARRIVED[channel]), None)
    return ChannelView(
        channel=channel,
        arrived_at=None if arrived is None else own[arrived].sent_at,
        problem=next((row.problem for row in own[:arrived] if row.problem), None),
    )


def _view(delivery: Delivery) -> DeliveryRow:
    return DeliveryRow(
        delivery_id=delivery.id,
        channel=delivery.channel,
        message=delivery.message,
        recipient_hint=_recipient_hint(delivery),
        state=delivery.state,
        attempts=delivery.attempts,
        created_at=delivery.created_at,
        sent_at=delivery.sent_at,
        problem=delivery.problem,
        may_be_resent=_may_be_resent(delivery),
    )


def _recipient_hint(delivery: Delivery) -> str:
    """Mask the recipient's address, as in `*** ** 815` or `o***@rorlegger.example`."""
    if delivery.channel != "email":
        return mask_phone(delivery.recipient)
    local, _, domain = delivery.recipient.rpartition("@")
    return f"{local[:1]}***@{domain}"
