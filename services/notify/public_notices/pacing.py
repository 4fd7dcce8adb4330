"""How fast alerts are queued on each channel, and whose turn it is.

A batch is queued only when the channel's previous one has nearly left. A large area therefore never
fills a queue that other messages share, and a notice that is superseded meanwhile stops at once.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from datetime import timedelta

from sqlalchemy import func, select, update

from services.chassis.db.work import Work
from services.notify.delivery.model.deliveries import Delivery
from services.notify.public_notices.model import AlertChannel, AlertRun, PublicNotice
from services.notify.public_notices.rules import URGENT
from services.notify.public_notices.subscribers import ALERT
from services.notify.settings import mails_a_minute, text_pace

AT_ONCE: dict[AlertChannel, int] = {"sms": 20, "email": 50}
"""Recipients per batch."""
MAX_QUEUED = 20
"""Unsent alerts that may wait when the next batch is queued; more if they last under 10 seconds."""
EQUAL_TURNS = 10
"""The batches that a notice gets before it must yield to an urgent one."""
UNLIMITED_A_MINUTE = 1200
"""The rate that an estimate assumes for a channel without a limit."""


def batch_size(channel: AlertChannel) -> int:
    """Return the recipients per batch. With a limit on mail, two batches make a minute's quota."""
    limit = mails_a_minute() if channel == "email" else 0
    return min(AT_ONCE[channel], max(1, limit // 2)) if limit else AT_ONCE[channel]


def lock_next(work: Work, channel: AlertChannel) -> AlertRun | None:
    """Lock and return the run whose turn it is, with its notice; None while the channel is busy.

    A new notice goes first, and then they take turns, so a small one passes a large one.
    """
    is_routine = PublicNotice.kind.not_in(URGENT)
    yields = is_routine & (AlertRun.batches >= EQUAL_TURNS)
    due = select(AlertRun).join(PublicNotice).where(AlertRun.channel == channel)
    due = due.where(AlertRun.due_at <= work.now).limit(1)
    due = due.order_by(yields, func.least(AlertRun.batches, EQUAL_TURNS), is_routine)
    run = work.session.scalar(due.order_by(AlertRun.due_at).with_for_update(skip_locked=True))
    most = max(MAX_QUEUED, text_pace().a_minute // 6 if channel == "sms" else 0)
    return run if run and _count_queued(work, channel) <= most else None


def _count_queued(work: Work, channel: AlertChannel) -> int:
    queued = select(func.count()).where(
        Delivery.urgency == "ordinary",
        Delivery.execute_after.is_not(None),
        Delivery.message == ALERT,
        Delivery.channel == channel,
        Delivery.attempts == 0,
    )
    return work.session.scalar(queued) or 0


def note_batch(work: Work, run: AlertRun, size: int) -> None:
    """End a run's turn. With a limit on mail, all notices wait until the batch has had its time."""
    run.batches, run.due_at = run.batches + 1, work.now
    if run.channel == "email" and (limit := mails_a_minute()):
        free_at = work.now + timedelta(minutes=size / limit)
        due = AlertRun.channel == "email", AlertRun.due_at < free_at
        work.session.execute(update(AlertRun).where(*due).values(due_at=free_at))


def minutes_to_send(recipients: Mapping[AlertChannel, int], sms: str) -> int:
    """Estimate the time until the last of a notice's alerts has left, if it is sent alone."""
    pace = text_pace()
    texts = recipients["sms"] * pace.weight_of(sms) / (pace.a_minute or UNLIMITED_A_MINUTE)
    return math.ceil(max(texts, recipients["email"] / (mails_a_minute() or UNLIMITED_A_MINUTE)))
