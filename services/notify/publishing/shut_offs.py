"""Keep a public notice in step with its outage.

An accepted order creates a draft, which staff review and publish. After that, what the order or an
incident records is published automatically. Only the kind and the times change: the area and the
note remain as staff approved them, and no text from the firm is used. No time is estimated: without
a confirmed turn-on, or an end that staff typed, the notice says that the end is unknown.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.contract.types.public_notices import PublicNoticeKind
from services.notify.incidents.store.incidents import with_outage
from services.notify.outages.areas import Ring
from services.notify.outages.model import Outage
from services.notify.outages.recording import Change, Times
from services.notify.public_notices import store
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import PLANNED, RULES
from services.notify.public_notices.texts import with_retraction
from services.notify.publishing.release import chain_of, release, write_text

SCHEDULED = frozenset({"confirmed", "off"})
"""The phases in which the order has a time that may be announced."""
AUTHOR = "Entreprenørportalen"


def follow_outage(change: Change) -> None:
    """Update the outage's draft, or publish what has changed."""
    work, outage = change.work, change.outage
    notice = current_notice(work, outage)
    is_same = (change.was, change.applied) == (outage.phase, (outage.starts_at, outage.ends_at))
    if change.source == "notice" or is_same or notice is None or _is_withdrawn(notice):
        return
    if notice.published_at:
        _follow_up(change, notice)
    else:
        _update_draft(work, outage, notice, change.applied)


def draft_if_needed(change: Change, shapes: Sequence[Ring], *, is_new: bool) -> None:
    """Draft an order's notice. After staff have discarded or cancelled one, only a change does."""
    work, outage = change.work, change.outage
    notice = current_notice(work, outage)
    is_moved = outage.phase == "confirmed" and change.applied[0] != outage.starts_at
    is_due = outage.phase in SCHEDULED and (is_new or is_moved)
    if is_due and (notice is None or _is_withdrawn(notice)):
        add_draft(work, outage, outage.place, shapes)


def current_notice(work: Work, outage: Outage) -> PublicNotice | None:
    """Lock and return the outage's draft or latest notice, unless staff made it another kind."""
    notice_id = store.current_id(work.session, outage.matter)
    notice = store.lock(work.session, outage.utility, notice_id) if notice_id else None
    return notice if notice and RULES[notice.kind].outage == "closure" else None


def _is_withdrawn(notice: PublicNotice) -> bool:
    return bool(notice.writer_id) and notice.kind == "closure_cancelled" and not notice.postponed


def add_draft(work: Work, outage: Outage, area: str, shapes: Sequence[Ring]) -> PublicNotice:
    notice_id = outage.matter = new_id()
    draft = new_notice(work, outage, notice_id, area)
    draft.incident = min((x.reference for x in with_outage(work.session, outage.id)), default=None)
    draft.shapes = list(shapes)
    _write(work, draft, _first_kind(outage), _times(work, outage, draft, (None, None)))
    work.session.add(draft)
    facts = {"kind": draft.kind, "area": draft.area}
    work.record("public_notice_written", chain=chain_of(draft), facts=facts)
    return draft


def _update_draft(work: Work, outage: Outage, draft: PublicNotice, applied: Times) -> None:
    """Give a draft the new times. One that staff have edited waits for a postponed order."""
    if outage.phase in SCHEDULED:
        _write(work, draft, _first_kind(outage), _times(work, outage, draft, applied))
    elif outage.phase in {"cancelled", "restored"} or not draft.writer_id:
        outage.matter = None
        work.session.delete(draft)
        work.record("public_notice_discarded", chain=chain_of(draft), facts={"kind": draft.kind})


def _follow_up(change: Change, latest: PublicNotice) -> None:
    """Publish what has changed. A time that the firm has only requested is not announced."""
    work, outage, applied, was = change.work, change.outage, change.applied, change.was
    is_new_shut_off = (change.source, was) == ("incident", "restored")
    published = [
        x for x, _ in store.published_of(work.session, outage.utility, latest.matter, work.now)
    ]
    ongoing = next((each for each in published if not RULES[each.kind].ends_matter), latest)
    kind: PublicNoticeKind
    times: Times = (None, None)
    is_undone = was == "off" and outage.phase in {"requested", "confirmed"}
    is_postponed = outage.phase == "postponed" or (
        is_undone and _first_kind(outage) != "planned_closure"
    )
    if is_postponed or outage.phase not in {*SCHEDULED, "requested"}:
        kind = "water_back" if outage.phase == "restored" else "closure_cancelled"
    elif outage.phase == "requested":
        return
    elif is_new_shut_off:
        kind, times = "acute_closure", (outage.starts_at, None)
    else:
        times = _times(work, outage, ongoing, applied)
        planned = next((each for each in published if each.kind in PLANNED), None)
        if is_undone and planned and _same_day(planned.starts_at, outage.starts_at):
            times = planned.starts_at, times[1]  # staff may have published another hour
        kind = "changed_time" if _first_kind(outage) == "planned_closure" else "acute_closure"
        is_same = latest is ongoing and times == (latest.starts_at, latest.ends_at)
        is_same = is_same and (kind == "acute_closure") == (latest.kind == "acute_closure")
        # A crew that reports its work after the announced end has usually turned the water on.
        end = times[1] or (ongoing.ends_at if kind == "acute_closure" else None)
        if is_same or (end and end <= work.now and was not in {"off", "restored"}):
            return
    notice = new_notice(work, outage, new_id(), latest.area)
    notice.follows, notice.shapes, notice.incident = (
        latest.notice_id,
        latest.shapes,
        latest.incident,
    )
    notice.note = {} if RULES[kind].ends_matter or is_new_shut_off else ongoing.note
    notice.postponed = is_postponed
    _write(work, notice, kind, times)
    if is_undone and latest.kind == "acute_closure":
        notice.lead = with_retraction(notice.lead)
    if notice.lead != latest.lead:
        work.session.add(notice)
        release(work, notice, latest, outage)


def _first_kind(outage: Outage) -> PublicNoticeKind:
    is_planned = outage.phase == "confirmed" and outage.starts_at is not None
    return "planned_closure" if is_planned else "acute_closure"


def _times(work: Work, outage: Outage, notice: PublicNotice, applied: Times) -> Times:
    """Return the times that the order has changed, and the notice's own for the others.

    The notice's end does not follow a shut-off to another day.
    """
    # An incident's order can be marked as done long after the time that staff have published.
    is_announced = bool(notice.incident and notice.published_at) and notice.kind == "acute_closure"
    is_start_final = is_announced and outage.phase == "off" and notice.followed_at is None
    has_moved = outage.starts_at != applied[0] and not is_start_final
    start = (outage.starts_at if has_moved else notice.starts_at) or work.now
    end = outage.ends_at if outage.ends_at != applied[1] and outage.ends_at else notice.ends_at
    if outage.ends_at is None and end == applied[1]:
        end = None  # the turn-on that gave this end no longer has a time
    if _first_kind(outage) == "acute_closure":
        return start, end if end and end > max(start, work.now) else None
    if has_moved and not (_same_day(start, end) or _same_day(start, notice.starts_at)):
        end = None
    return start, next((each for each in (end, outage.ends_at) if each and each > start), None)


def _same_day(one: datetime | None, other: datetime | None) -> bool:
    return bool(one and other and one.astimezone(OSLO).date() == other.astimezone(OSLO).date())


def new_notice(work: Work, outage: Outage, notice_id: str, area: str) -> PublicNotice:
    """Return a notice without text. Its empty `writer_id` means that no person has edited it."""
    return PublicNotice(
        notice_id=notice_id,
        utility=outage.utility,
        matter=outage.matter,
        order_id=outage.order_id,
        outage_id=outage.id,
        correction=False,
        area=area,
        note={},
        revision=0,
        written_by=AUTHOR,
        writer_id="",
        created_at=work.now,
    )


def _write(work: Work, notice: PublicNotice, kind: PublicNoticeKind, times: Times) -> None:
    notice.kind, (notice.starts_at, notice.ends_at) = kind, times
    write_text(work, notice)
