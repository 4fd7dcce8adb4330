"""Operations on residents' subscriptions to the public notices about an address."""

from __future__ import annotations

import secrets
from datetime import timedelta
from typing import Any

from services.chassis.db.work import Work
from services.chassis.i18n import as_language, show_datetime, show_time
from services.chassis.ids import new_id, secret
from services.chassis.keyed_hash import keyed_hash, same
from services.chassis.messages import Actor, FieldError, InvalidRequest, Nothing
from services.chassis.seal import seal
from services.chassis.settings import settings
from services.notify.contract.operations.subscriptions import (
    ConfirmedSubscription,
    ConfirmSubscription,
    EndSubscriptions,
    EndSubscriptionsByText,
    SubscribeToAddress,
)
from services.notify.contract.subscription_errors import (
    SubscriptionCodeWrong,
    SubscriptionNotFound,
    TooManySubscriptions,
)
from services.notify.contract.types.incidents import TextAnswer
from services.notify.contract.types.public_notices import PendingSubscription
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import word
from services.notify.delivery.recipients import Recipient
from services.notify.public_notices import alerts, subscribers
from services.notify.public_notices.model import Subscription

CODE_LIFETIME = timedelta(minutes=10)
LINK_LIFETIME = timedelta(days=1)
MAX_WRONG_CODES = 5
MAX_ADDRESSES = 10


def subscribe_to_address(request: SubscribeToAddress, work: Work) -> PendingSubscription:
    """Store an unconfirmed subscription and send its code or link.

    The message contains nothing that the caller wrote. The gateway applies identity's limits on
    such messages first.
    """
    mobile, email = request.mobile or "", (request.email or "").lower()
    if mobile and not settings().has_sms:
        raise InvalidRequest(errors=[FieldError(field="mobile", code="no_sms")])
    code = f"{secrets.randbelow(10**6):06}" if mobile else secret()
    subscription_id = new_id()
    row = Subscription(
        subscription_id=subscription_id,
        utility=request.utility,
        recipient_key=subscribers.key_of(request.utility, mobile or email),
        mobile=mobile,
        email=email,
        language=request.language,
        address=request.address,
        lat=request.lat,
        lon=request.lon,
        code_hash=_hash(subscription_id, code),
        wrong_codes=0,
        asked_at=work.now,
        confirmed_at=None,
    )
    work.session.add(row)
    until = work.now + _lifetime(row)
    link = links.contractor(f"/adressevarsel/bekreft/{subscription_id}/{{token}}")
    queue_message(
        work,
        subscribers.CODE if mobile else subscribers.LINK,
        [Recipient(f"resident:{row.recipient_key}", row.language, email, mobile)],
        lambda language: (
            {"until": show_time(until, language)}
            if mobile
            else {"until": show_datetime(until, language), "link": link}
        ),
        about=subscription_id,
        sealed=seal(code),
        expires_at=until,
        utility=row.utility,
    )
    return PendingSubscription(subscription_id=subscription_id)


def confirm_subscription(request: ConfirmSubscription, work: Work) -> ConfirmedSubscription:
    """Confirm a subscription, replacing an earlier one to the same address; idempotent.

    Raises SubscriptionNotFound, SubscriptionCodeWrong, TooManySubscriptions.
    """
    own = subscribers.lock_with_siblings(work.session, request.subscription_id)
    row = next((each for each in own if each.subscription_id == request.subscription_id), None)
    if row is None or row.wrong_codes >= MAX_WRONG_CODES:
        raise SubscriptionNotFound
    if work.now >= row.asked_at + _lifetime(row):
        raise SubscriptionNotFound
    if not same(row.code_hash, _hash(row.subscription_id, "".join(request.code.split()))):
        row.wrong_codes += 1
        raise SubscriptionCodeWrong
    if row.confirmed_at is not None:
        return ConfirmedSubscription(address=row.address)
    confirmed = [each for each in own if each.confirmed_at]
    replaced = [each for each in confirmed if (each.lat, each.lon) == (row.lat, row.lon)]
    if len(confirmed) - len(replaced) >= MAX_ADDRESSES:
        raise TooManySubscriptions
    for each in replaced:
        work.session.delete(each)
    row.confirmed_at = work.now
    alerts.catch_up(work, row)
    work.record("subscription_confirmed", **_anonymous(row.utility))
    return ConfirmedSubscription(address=row.address)


def end_subscriptions(request: EndSubscriptions, work: Work) -> Nothing:
    key = subscribers.key_in(request.secret)
    if key is None:
        raise SubscriptionNotFound
    if own := subscribers.lock_all(work.session, key):
        work.record("subscription_ended", **_anonymous(own[0].utility))
        subscribers.erase(work.session, own)
    return Nothing()


def _lifetime(row: Subscription) -> timedelta:
    return CODE_LIFETIME if row.mobile else LINK_LIFETIME


def _hash(subscription_id: str, code: str) -> str:
    return keyed_hash("subscription", f"{subscription_id}:{code}")


def _anonymous(utility: str) -> dict[str, Any]:
    """Return audit log arguments that identify nobody, because the audit log is never erased."""
    return {"chain": f"subscriptions:{utility}", "facts": {}, "utility": utility, "by": Actor()}


def end_subscriptions_by_text(request: EndSubscriptionsByText, work: Work) -> TextAnswer:
    found = subscribers.lock_by_mobile(work.session, request.phone)
    said = word("public_notice.stopped", as_language(found[0][0].language)) if found else ""
    for own in found:
        work.record("subscription_ended", **_anonymous(own[0].utility))
        subscribers.erase(work.session, own)
    return TextAnswer(outcome="not_on_call", said=said)
