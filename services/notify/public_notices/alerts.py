"""Send a published notice to the residents who subscribe to an address in its area.

Alerts are queued a batch at a time, and only when the previous batch has nearly left. A large area
therefore never fills the SMS queue, and a notice that is superseded meanwhile stops at once.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from services.chassis.db.work import Work
from services.chassis.i18n import Language
from services.chassis.wake import wake
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import word
from services.notify.delivery.recipients import Recipient
from services.notify.delivery.rules.daytime import Daytime
from services.notify.delivery.rules.delivery import DEFAULT_LIFETIME
from services.notify.directory.store import uses
from services.notify.public_notices import areas, store, subscribers
from services.notify.public_notices.model import PublicNotice, Subscription
from services.notify.public_notices.rules import RULES
from services.notify.settings import text_hours

AT_ONCE = 20
"""Subscriptions per batch."""
MAX_QUEUED = 10
STUCK_AFTER = timedelta(minutes=5)
"""When an unsent alert stops holding back the next batch, so an SMS outage does not stop mail."""
URGENT = frozenset({"acute_closure", "boil_water", "flood"})
"""The kinds that are sent first, and also at night."""
TIME_TO_PREPARE = timedelta(hours=2)
"""A shut-off is announced at night if the morning would leave residents less time than this."""


def begin(work: Work, notice: PublicNotice) -> None:
    """Start alerting the subscribers of a notice that was just published."""
    notice.alert_at, notice.alerted_upto = work.now, ""
    if notice.follows:
        subscribers.expire_alerts(work.session, notice.follows, work.now)
    work.after_commit.append(lambda: wake("alert_subscribers", 1))


def send_some(work: Work, notice: PublicNotice) -> None:
    """Queue the next batch of a locked notice, postpone it until morning, or finish it."""
    if notice.followed_at or (notice.shown_until and notice.shown_until <= work.now):
        notice.alert_at = None
    elif morning := _wait_until(notice, work.now):
        notice.alert_at = morning
    else:
        rings, after = _reach(work, notice), notice.alerted_upto or ""
        batch = subscribers.near(work.session, notice.utility, rings, after, AT_ONCE)
        _queue(work, notice, _concerned(work, notice, rings, batch))
        if len(batch) == AT_ONCE:
            notice.alert_at, notice.alerted_upto = work.now, batch[-1].subscription_id
        else:
            notice.alert_at = None


def catch_up(work: Work, subscription: Subscription) -> None:
    """Send a new subscriber the ongoing and coming disruptions at the address."""
    for notice in store.holding(work.session, subscription.utility, work.now):
        is_inside = areas.covers(notice.shapes, subscription.lat, subscription.lon)
        if is_inside and not RULES[notice.kind].ends_matter:
            _queue(work, notice, [subscription])


def count(work: Work, notice: PublicNotice) -> int:
    """Return the number of recipients that a notice would be sent to."""
    rings = _reach(work, notice)
    near = subscribers.near(work.session, notice.utility, rings)
    return len({each.recipient_key for each in _concerned(work, notice, rings, near)})


def _concerned(
    work: Work, notice: PublicNotice, rings: list[areas.Ring], near: Sequence[Subscription]
) -> list[Subscription]:
    """Return the subscriptions in the area. The water is not back where another closure lasts.

    A closure that is only planned excludes nobody, since it may never get a "water is back".
    """
    is_back = notice.kind == "water_back"
    others = store.other_closures(work.session, notice, work.now) if is_back else []
    still_off = [ring for each in others if each.kind == "acute_closure" for ring in each.shapes]
    return [
        each
        for each in near
        if areas.covers(rings, each.lat, each.lon)
        and not areas.covers(still_off, each.lat, each.lon)
    ]


def _reach(work: Work, notice: PublicNotice) -> list[areas.Ring]:
    """Return the notice's polygons and all earlier ones, whose residents await the ending."""
    if not uses(work.session, notice.utility, "address_alerts"):
        return []
    published = store.published_of(work.session, notice.utility, notice.matter, work.now)
    rings = [*notice.shapes, *(ring for each, _ in published for ring in each.shapes)]
    return [ring for at, ring in enumerate(rings) if ring not in rings[:at]]


def _wait_until(notice: PublicNotice, now: datetime) -> datetime | None:
    hours = text_hours()
    morning = Daytime(hours.texts_from_hour, hours.texts_until_hour).begins_after(now)
    if morning is None or notice.kind in URGENT:
        return None
    return None if notice.starts_at and notice.starts_at < morning + TIME_TO_PREPARE else morning


def _queue(work: Work, notice: PublicNotice, to: Sequence[Subscription]) -> None:
    """Queue one message per recipient, however many of their addresses are in the area."""

    def values(language: Language) -> dict[str, str]:
        title = notice.title[language]
        return {
            "title": word("public_notice.corrected", language, title=title)
            if notice.correction
            else title,
            "lead": notice.lead[language],
            "advice": notice.advice[language],
            "note": notice.note.get(language) or notice.note.get("nb", ""),
            "link": links.contractor(f"/driftsmeldinger/{notice.notice_id}"),
        }

    latest = work.now + DEFAULT_LIFETIME
    queue_message(
        work,
        subscribers.ALERT,
        [_addressed(each) for each in to],
        values,
        about=notice.notice_id,
        others_follow=True,
        expires_at=min(notice.shown_until or latest, latest),
        utility=notice.utility,
    )


def _addressed(row: Subscription) -> Recipient:
    stop = links.contractor(f"/adressevarsel/stopp/{subscribers.stop_token(row.recipient_key)}")
    key = f"resident:{row.recipient_key}"
    return Recipient(key, row.language, row.email, row.mobile, own={"stop_link": stop})
