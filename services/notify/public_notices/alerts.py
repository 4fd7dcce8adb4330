"""Send a published notice to the residents who subscribe to an address in its area."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from services.chassis.db.work import Work
from services.chassis.wake import wake
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.rendering import sms_of
from services.notify.delivery.recipients import Recipient
from services.notify.delivery.rules.daytime import Daytime
from services.notify.delivery.rules.delivery import DEFAULT_LIFETIME
from services.notify.directory.store import find_utility, uses
from services.notify.outages import areas
from services.notify.public_notices import alert_texts, pacing, subscribers
from services.notify.public_notices.model import AlertChannel, AlertRun, PublicNotice, Subscription
from services.notify.public_notices.rules import RULES, URGENT
from services.notify.public_notices.situation import Board, Situation, with_others
from services.notify.settings import text_hours

SCANNED = 1000
"""Subscriptions that are tested against the area in one transaction."""
TIME_TO_PREPARE = timedelta(hours=2)
"""A shut-off is announced at night if the morning would leave residents less time than this."""


def begin(work: Work, notice: PublicNotice) -> None:
    """Start alerting the subscribers of a notice that was just published."""
    if notice.follows:
        subscribers.expire_alerts(work.session, notice, notice.follows, work.now)
    work.session.flush()
    if uses(work.session, notice.utility, "address_alerts"):
        run = {"notice_id": notice.notice_id, "utility": notice.utility, "due_at": work.now}
        work.session.add_all(AlertRun(**run, channel=each) for each in pacing.AT_ONCE)
        work.after_commit.append(lambda: wake("alert_subscribers", 1))


def send_some(work: Work, run: AlertRun) -> None:
    """Queue a locked run's next batch, postpone it until morning, or finish it."""
    notice = work.session.get_one(PublicNotice, run.notice_id)
    if notice.followed_at or (notice.shown_until and notice.shown_until <= work.now):
        work.session.delete(run)
    elif morning := _wait_until(notice, work.now):
        run.due_at = morning
    else:
        _send_batch(Situation(work, notice), run)


def _send_batch(situation: Situation, run: AlertRun) -> None:
    work, notice, size = situation.work, situation.notice, pacing.batch_size(run.channel)
    area = areas.area_of([]) if RULES[notice.kind].ends_matter else situation.state.area
    scanned = subscribers.list_candidates(work.session, run, notice.outage_id or "", area, SCANNED)
    mark = alert_texts.of_notice(notice).mark
    batch = [
        each
        for each in scanned
        if each.last_sent not in ((mark,) if each.is_inside else (None, alert_texts.LEFT))
    ][:size]
    if batch:
        _queue(situation, [each.recipient_key for each in batch])
        pacing.note_batch(work, run, len(batch))
    if len(batch) == size or len(scanned) == SCANNED:
        run.after = (batch if len(batch) == size else scanned)[-1].subscription_id
    else:
        work.session.delete(run)


def catch_up(work: Work, subscription: Subscription) -> None:
    """Send a new subscriber the ongoing and coming disruptions at the address."""
    board = Board(work, subscription.utility)
    for each in board.holding.values():
        if each.state.phase_at(subscription.lat, subscription.lon) != "none":
            _queue(Situation(work, each.notice, board), [subscription.recipient_key])


def count(situation: Situation) -> dict[AlertChannel, int]:
    """Return the number of recipients who have an address where a notice or draft applies."""
    session, utility = situation.work.session, situation.notice.utility
    is_used = uses(session, utility, "address_alerts")
    area = situation.own.area if is_used else areas.area_of([])
    return subscribers.count_in(session, utility, area)


def preview(situation: Situation, stop_link: str = "…") -> str:
    """Return the SMS of a draft in bokmål, for an address where the overlapping notices apply."""
    draft = situation.notice
    utility = find_utility(situation.work.session, draft.utility)
    lead = with_others(draft, draft.lead, situation.overlapping)
    values = replace(alert_texts.in_force(situation.own), lead=lead).values("nb", is_sms=True)
    values |= {"utility": utility.short_name if utility else "", "stop_link": stop_link}
    if utility:
        values = links.at_utility(values, (utility.contractor_url, utility.operator_url))
    return sms_of(subscribers.ALERT, "nb", values)


def minutes_to_send(situation: Situation, recipients: Mapping[AlertChannel, int]) -> int:
    sms = preview(situation, _stop_link(subscribers.key_of("", "")))
    return pacing.minutes_to_send(recipients, sms)


def _wait_until(notice: PublicNotice, now: datetime) -> datetime | None:
    hours = text_hours()
    morning = Daytime(hours.texts_from_hour, hours.texts_until_hour).begins_after(now)
    if morning is None or notice.kind in URGENT:
        return None
    return None if notice.starts_at and notice.starts_at < morning + TIME_TO_PREPARE else morning


def _queue(situation: Situation, recipient_keys: Sequence[str]) -> None:
    """Queue what is new for these recipients. One who is unsubscribing is awaited, and skipped."""
    work, notice = situation.work, situation.notice
    latest = work.now + DEFAULT_LIFETIME
    for key in dict.fromkeys(recipient_keys):
        own = subscribers.confirmed(work.session, key)
        for alert in alert_texts.for_recipient(situation, own):
            queue_message(
                work,
                subscribers.ALERT,
                [_addressed(own[0])],
                partial(alert.values, is_sms=bool(own[0].mobile)),
                about=f"{notice.notice_id}:{alert.fingerprint}",
                others_follow=True,
                expires_at=min(notice.shown_until or latest, latest),
                utility=notice.utility,
            )


def _stop_link(recipient_key: str) -> str:
    return links.contractor(f"/adressevarsel/stopp/{subscribers.stop_token(recipient_key)}")


def _addressed(row: Subscription) -> Recipient:
    key, stop = f"resident:{row.recipient_key}", _stop_link(row.recipient_key)
    return Recipient(key, row.language, row.email, row.mobile, own={"stop_link": stop})
