"""Send due deliveries, with one queue and worker per urgency so that bulk mail delays nothing.

Each delivery is claimed in one transaction, sent outside any, and finished in another. For e-mail,
each of the two is a single statement.
"""

from __future__ import annotations

from functools import lru_cache

from services.chassis import clock, faults, tracing
from services.chassis.db.transaction import begin
from services.chassis.logging import logger, traced
from services.chassis.messages import Actor
from services.chassis.seal import unseal
from services.chassis.wake import Drained, wake
from services.notify.delivery import links, paging
from services.notify.delivery.locked_delivery import LockedDelivery
from services.notify.delivery.messages.catalogue import message
from services.notify.delivery.messages.rendering import call_opening, email_of, sms_of
from services.notify.delivery.providers.smtp import MailClient
from services.notify.delivery.providers.telephone import Telephone, open_telephone
from services.notify.delivery.reply_addresses import reply_address
from services.notify.delivery.rules.delivery import Urgency
from services.notify.delivery.rules.outcome import (
    FAILURES,
    Accepted,
    AccountFault,
    NeverSeen,
    Outcome,
    Refused,
    Unknown,
)
from services.notify.delivery.store import callbacks, deliveries
from services.notify.delivery.store.deliveries import Task
from services.notify.settings import mail_settings, seal_settings

log = logger(__name__)
ACTOR = Actor.system("notify")
MAILS_AT_ONCE = 25
MAX_BATCH_SECONDS = 45
"""The time limit for sending a claimed batch of mails. Must be shorter than `LEASE`."""


@lru_cache(maxsize=1)
def telephone() -> Telephone:
    """Return this process's telephony provider."""
    return open_telephone()


@lru_cache(maxsize=1)
def mail_client() -> MailClient:
    """Return this process's SMTP client."""
    return MailClient(mail_settings())


def deliver_codes() -> int:
    """Send a one-time code or link."""
    return _deliver_next("code")


def deliver_emergencies() -> int:
    """Send the next emergency call or SMS."""
    return _deliver_next("emergency")


def deliver_ordinary() -> int:
    """Send the next delivery of ordinary urgency."""
    return _deliver_next("ordinary") or _close_idle_connections()


def deliver_bulk() -> int:
    """Send a batch of bulk messages.

    The batch shares two transactions, so a crash between them sends its messages again.
    """
    return _deliver_next("bulk", at_once=MAILS_AT_ONCE) or _close_idle_connections()


def _close_idle_connections() -> int:
    """Close idle SMTP connections when nothing is due."""
    mail_client().close_idle()
    return 0


def _deliver_next(urgency: Urgency, *, at_once: int = 1) -> int:
    """Claim and send the queue's next deliveries; return the number claimed."""
    tasks = claim(urgency, at_once)
    claimed_at, mailed, untried = clock.monotonic(), [], list(tasks)
    while untried and clock.monotonic() <= claimed_at + MAX_BATCH_SECONDS:
        task = untried.pop(0)
        span = _span(task)
        with traced(task.trace, delivery_id=task.delivery_id, message=task.message), span:
            faults.point("between-claim-and-send")
            outcome = carry_out(task)
            span.attempted(type(outcome).__name__, failed=isinstance(outcome, FAILURES))
            faults.point("between-answer-and-status")
            if isinstance(outcome, Accepted) and task.channel == "email" and not task.is_probe:
                mailed.append(task)
            else:
                finish(task, outcome)
            (log.warning if isinstance(outcome, FAILURES) else log.info)(
                "delivery_attempted",
                channel=task.channel,
                attempt=task.attempt,
                step=task.step,
                outcome=type(outcome).__name__,
                problem=getattr(outcome, "problem", ""),
            )
        if isinstance(outcome, AccountFault):
            break
    is_drained = bool(mailed) and not deliveries.note_mails_sent(mailed, clock.now())
    if mailed and mailed[0].message == "public_notice_alert":
        wake("alert_subscribers", 1)  # it queues the next batch when this one has nearly left
    if untried:
        with begin(ACTOR) as work:
            deliveries.release(work.session, untried)
        return len(tasks)
    return Drained(len(tasks)) if is_drained else len(tasks)


def _span(task: Task) -> tracing.Span:
    return tracing.delivery(
        task.step,
        task.channel,
        message=task.message,
        attempt=task.attempt,
        request_id=task.trace,
        parent=task.traceparent,
    )


def claim(urgency: Urgency, at_once: int = 1) -> list[Task]:
    """Claim a queue's next tasks, ending any that are expired, unwanted or out of attempts."""
    paging.hooks()  # raises before anything is sent if no paging hooks are registered
    while found := deliveries.take_next(urgency, clock.now(), at_once):
        tasks = [task for each in found if (task := _decide(each))]
        if tasks:
            return tasks
    return []


def _decide(found: Task | str) -> Task | None:
    """Lock and claim a due delivery by id; return a task that is already claimed as it is."""
    if isinstance(found, Task):
        return found
    with begin(ACTOR) as work:
        delivery = LockedDelivery.load(work, found)
        return delivery.claim() if delivery and delivery.is_due else None


def finish(task: Task, outcome: Outcome | NeverSeen) -> None:
    """Record a task's outcome without undoing a callback that arrived in the meantime."""
    with begin(ACTOR, trace=task.trace) as work:
        if isinstance(outcome, Accepted):
            callbacks.lock_provider_id(work.session, outcome.provider_id)
            if callbacks.is_resent(work.session, outcome.provider_id):
                return
        delivery = LockedDelivery.load(work, task.delivery_id)
        if delivery is not None:
            delivery.finish(task, outcome)


def carry_out(task: Task) -> Outcome | NeverSeen:
    """Perform a task's provider request. Rendering errors return `Refused` instead of raising."""
    if task.expires_at is not None and task.expires_at <= clock.now():
        return Refused("too late")
    try:
        values = _fill_in(task)
    except (KeyError, ValueError, OSError) as problem:
        return Refused(f"cannot be made: {type(problem).__name__}")
    try:
        if task.step == "end_ringing":
            return telephone().end_ringing(task.provider_id or "")
        return _look_up(task, values) if task.step == "look_up" else _send(task, values)
    except KeyError:
        return Refused("cannot be made: a text or a value is missing")
    except Exception:
        log.exception("sending_failed")
        return Unknown("sending broke")


def _fill_in(task: Task) -> dict[str, str]:
    """Return the template values with the secret decrypted. The result must not be stored."""
    values = {**links.at_utility(task.values, task.portals), "utility": task.sender}
    placeholder = message(task.message).secret
    # A look-up without the provider's id compares the whole text, so it needs the secret too.
    if placeholder is None or (task.step == "look_up" and task.sealed is None):
        return values
    if task.sealed is None:
        raise ValueError("the secret has been erased")
    secret = unseal(task.sealed, seal_settings().seal_private_key)
    if "link" in values:
        values["link"] = values["link"].replace(f"{{{placeholder}}}", secret)
    return {**values, placeholder: secret}


def _send(task: Task, values: dict[str, str]) -> Outcome:
    if task.channel == "sms":
        words = sms_of(task.message, task.language, values, task.wording)
        urgent = task.urgency == "emergency"
        return telephone().text(
            task.recipient,
            words,
            task.delivery_id,
            urgent=urgent,
            attempt=task.attempt,
            valid_for=_seconds_left(task),
        )
    if task.channel == "call":
        more = int(values.get("more", 0))
        reference = task.subject or values.get("reference", "")
        return telephone().ring(
            task.recipient,
            reference,
            task.delivery_id,
            words=call_opening(values),
            more=more,
            attempt=task.attempt,
        )
    reply_to = reply_address(task.delivery_id) if task.is_answerable else ""
    mail = email_of(task.message, task.language, values, task.wording, reply_to=reply_to)
    return mail_client().send(
        task.recipient, mail, delivery_id=task.delivery_id, sender=task.sender
    )


def _seconds_left(task: Task) -> int | None:
    if task.expires_at is None:
        return None
    return max(1, int((task.expires_at - clock.now()).total_seconds()))


def _look_up(task: Task, values: dict[str, str]) -> Outcome | NeverSeen:
    if task.provider_id:
        return telephone().status_of(task.provider_id)
    with begin(ACTOR) as work:
        known = callbacks.provider_ids(work.session, task.recipient)
    words = sms_of(task.message, task.language, values, task.wording)
    return telephone().find(task.recipient, words, known)
