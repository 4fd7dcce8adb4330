"""Publish a notice on every channel, whether staff released it or a fact caused it."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.contract.events.public_notices import PublicNoticePublished
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.recipients import Recipient
from services.notify.directory import store as contacts
from services.notify.incidents.locked_incident import write_log
from services.notify.outages import store as outages
from services.notify.outages.model import Outage
from services.notify.public_notices import alerts, store, subscribers
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import PLANNED, shown_until
from services.notify.public_notices.situation import Situation
from services.notify.public_notices.texts import write
from services.notify.settings import notice_lists


def release(work: Work, notice: PublicNotice, before: PublicNotice | None, outage: Outage) -> None:
    """Publish a notice that supersedes `before`; mail it, and start alerting its subscribers.

    The ending of a part is superseded at once by a copy of `before`, which stays in effect.
    """
    if before:
        before.followed_at = work.now
    notice.published_at, notice.outage_id = work.now, outage.id
    awaits_fact = outage.is_tracked and (outage.phase == "off" or notice.kind == "acute_closure")
    notice.shown_until = None if awaits_fact else shown_until(notice.kind, notice.ends_at, work.now)
    lead = Situation(work, notice).lead
    if notice.incident:
        title, by = notice.title["nb"], work.actor.name if work.actor.user_id else ""
        write_log(work, notice.incident, "tell_public", by=by, at=work.now, text=title)
    content = {name: getattr(notice, name) for name in PublicNoticePublished.model_fields}
    work.emit(PublicNoticePublished(**content | {"lead": lead}))
    if before and notice.is_partial:
        subscribers.expire_alerts(work.session, notice, before.notice_id, work.now)
        release(work, _repeated(work, before, notice), notice, outage)
    else:
        _send_by_mail(work, notice, lead, to_firms=outage.to_firms)
        alerts.begin(work, notice)


def _repeated(work: Work, notice: PublicNotice, ending: PublicNotice) -> PublicNotice:
    """Add a copy of the notice that follows the ending of a part."""
    copied = ("utility", "matter", "kind", "area", "shapes", "starts_at", "ends_at", "order_id")
    texts = ("title", "lead", "note", "advice", "incident", "written_by", "writer_id")
    copy = PublicNotice(
        **{name: getattr(notice, name) for name in (*copied, *texts)},
        notice_id=new_id(),
        follows=ending.notice_id,
        correction=False,
        revision=1,
        released_by=ending.released_by,
        written_at=work.now,
        created_at=work.now,
    )
    work.session.add(copy)
    return copy


def write_text(work: Work, notice: PublicNotice) -> None:
    """Generate a draft's text from its kind, area and times. The revision voids an open preview.

    A cancellation or a new time names the start that was announced. A new time for water that is
    off says that it is off.
    """
    start = None
    if notice.kind in ("closure_cancelled", "changed_time"):
        earlier = store.published_of(work.session, notice.utility, notice.matter, work.now)
        start = next((each.starts_at for each, _ in earlier if each.kind in PLANNED), None)
    is_off = outages.state_of(work.session, notice.outage_id).phase == "off"
    kind = "acute_closure" if notice.kind == "changed_time" and is_off else notice.kind
    content = kind, notice.area, notice.starts_at, notice.ends_at
    words = write(*content, planned_start=start, postponed=bool(notice.postponed))
    notice.title, notice.lead, notice.advice = words.title, words.lead, words.advice
    notice.revision, notice.written_at = notice.revision + 1, work.now


def _send_by_mail(
    work: Work, notice: PublicNotice, lead: dict[str, str], *, to_firms: bool
) -> None:
    """Mail the notice to the utility's external mailing lists and, optionally, its approved
    firms.
    """
    utility = notice.utility
    lists = [Recipient(f"list:{each}", "nb", email=each) for each in notice_lists(utility)]
    firms = contacts.approved_firms(work.session, utility) if to_firms else []
    queue_message(
        work,
        "public_notice",
        [*lists, *map(capacities.firm, firms)],
        lambda language: {
            "title": notice.title[language],
            "lead": lead[language],
            "advice": notice.advice[language],
            "note": notice.note.get(language) or notice.note.get("nb", ""),
            "link": links.contractor(f"/driftsmeldinger/{notice.notice_id}"),
        },
        about=notice.notice_id,
    )


def chain_of(notice: PublicNotice) -> str:
    """Return the key under which the notice's audit log entries are grouped."""
    return f"public_notice:{notice.notice_id}"
