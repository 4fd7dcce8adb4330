"""Publish a notice on every channel, whether staff released it or an order caused it."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.contract.events.public_notices import PublicNoticePublished
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.recipients import Recipient
from services.notify.directory import store as contacts
from services.notify.incidents.locked_incident import write_log
from services.notify.public_notices import alerts, areas, store
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import PLANNED, shown_until
from services.notify.public_notices.texts import Words, write
from services.notify.settings import notice_lists


def release(
    work: Work, notice: PublicNotice, before: PublicNotice | None, *, to_firms: bool
) -> None:
    """Publish a notice that supersedes `before`; mail it, and start alerting its subscribers."""
    if before:
        before.followed_at = work.now
    notice.published_at = work.now
    # An order or an incident records when the water is on, so the expected time ends nothing.
    is_tracked = notice.kind == "acute_closure" and (notice.order_id or notice.incident)
    notice.shown_until = None if is_tracked else shown_until(notice.kind, notice.ends_at, work.now)
    _send_by_mail(work, notice, to_firms=to_firms)
    alerts.begin(work, notice)
    if notice.incident:
        title, by = notice.title["nb"], work.actor.name if work.actor.user_id else ""
        write_log(work, notice.incident, "tell_public", by=by, at=work.now, text=title)
    content = {name: getattr(notice, name) for name in PublicNoticePublished.model_fields}
    work.emit(PublicNoticePublished(**content))


def words_for(work: Work, notice: PublicNotice, *, postponed: bool = False) -> Words:
    """Generate the text of an unpublished notice from its kind, area and times.

    A cancellation names the shut-off's start. "The water is back" names the areas where it must be
    boiled, and those nearby where it is still off.
    """
    session, content = work.session, (notice.kind, notice.area, notice.starts_at, notice.ends_at)
    if notice.kind not in {"closure_cancelled", "water_back"}:
        return write(*content)
    earlier = [x for x, _ in store.published_of(session, notice.utility, notice.matter, work.now)]
    if notice.kind == "closure_cancelled":
        start = next((each.starts_at for each in earlier if each.kind in PLANNED), None)
        corrected = (x for x in earlier if notice.correction and x.notice_id == notice.follows)
        postponed = postponed or any(map(is_postponement, corrected))
        return write(*content, called_off=start, postponed=postponed)
    boiling = store.areas_to_boil(session, notice.utility, work.now)
    return write(*content, boiling=boiling, still_off=areas_still_off(work, notice, earlier))


def areas_still_off(work: Work, notice: PublicNotice, earlier: list[PublicNotice]) -> list[str]:
    """Return the areas of the other closures that overlap a notice or its `earlier` versions."""
    shapes = [ring for each in (notice, *earlier) for ring in each.shapes]
    others = store.other_closures(work.session, notice, work.now)
    near = (x for x in others if x.area == notice.area or areas.overlap(x.shapes, shapes))
    return sorted({each.area for each in near})


def is_postponement(notice: PublicNotice) -> bool:
    """Return whether a new time will follow. Only its text tells this from a cancellation."""
    return notice.title == write(notice.kind, notice.area, None, None, postponed=True).title


def _send_by_mail(work: Work, notice: PublicNotice, *, to_firms: bool) -> None:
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
            "lead": notice.lead[language],
            "advice": notice.advice[language],
            "note": notice.note.get(language) or notice.note.get("nb", ""),
            "link": links.contractor(f"/driftsmeldinger/{notice.notice_id}"),
        },
        about=notice.notice_id,
    )


def chain_of(notice: PublicNotice) -> str:
    """Return the key under which the notice's audit log entries are grouped."""
    return f"public_notice:{notice.notice_id}"
