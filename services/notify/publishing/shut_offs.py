"""Keep a public notice in step with its shut-off order.

An accepted order creates a draft, which staff review and publish. After that, changes of the order
are published automatically. They change only the kind and the times: the area and the note remain
as staff approved them, and no text from the firm is used. No time is estimated: without a confirmed
turn-on, or an end that staff typed, the notice says that the end is unknown.
"""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.events.orders import OrderEvent, Outage
from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.contract.types.public_notices import PublicNoticeKind
from services.notify.incidents import water
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.order_water import follow_outage
from services.notify.incidents.store.incidents import with_order
from services.notify.public_notices import areas, store
from services.notify.public_notices.model import PublicNotice, ShutOff
from services.notify.public_notices.rules import PLANNED, RULES
from services.notify.public_notices.texts import with_retraction
from services.notify.publishing.release import (
    areas_still_off,
    chain_of,
    is_postponement,
    release,
    words_for,
)

SCHEDULED = frozenset({"confirmed", "off"})
"""The phases in which the order has a time that may be announced."""
FOLLOWED = frozenset(
    {"planned_closure", "acute_closure", "changed_time", "closure_cancelled", "water_back"}
)
"""The kinds that an order may update. Staff can turn a draft into another, such as boil-water."""
AUTHOR = "Entreprenørportalen"
Times = tuple[datetime | None, datetime | None]


def follow_order(work: Work, event: OrderEvent) -> None:
    """Apply the shut-offs in an event, unless a later revision of the case has been applied."""
    utility = work.actor.utility
    if event.outages:
        store.lock_publishing(work.session, utility)
    for outage in event.outages:
        order = store.shut_off(work.session, utility, outage.order_id)
        if order is None:
            order = ShutOff(
                order_id=outage.order_id, utility=utility, revision=0, phase="", to_firms=False
            )
            work.session.add(order)
        if event.revision > order.revision:
            order.revision, was_off = event.revision, order.phase == "off"
            _apply(work, order, outage, areas.street_of(event.place) or event.order.number)
            if was_off != (outage.phase == "off"):
                follow_outage(work, outage, event.order)


def _apply(work: Work, order: ShutOff, outage: Outage, area: str) -> None:
    notice_id = store.current_id(work.session, order.matter)
    notice = store.lock(work.session, order.utility, notice_id) if notice_id else None
    is_public = notice is not None and notice.published_at is not None
    was, applied = order.phase, (order.starts_at, order.ends_at)
    order.phase = outage.phase
    if outage.phase in SCHEDULED:
        order.starts_at = outage.starts_at
        if outage.end_confirmed:
            order.ends_at = outage.ends_at
        elif outage.ends_at is None or outage.starts_at != applied[0]:
            order.ends_at = None
    if (was, applied) == (order.phase, (order.starts_at, order.ends_at)):
        return
    if notice is not None and notice.kind not in FOLLOWED:
        return
    if notice is None or (is_public and _is_ended_by_staff(notice)):
        # If staff have discarded or ended the notice, only a new time is a reason to ask again.
        is_moved = outage.phase == "confirmed" and applied[0] != order.starts_at
        if outage.phase in SCHEDULED and (was not in SCHEDULED or is_moved):
            _draft(work, order, outage, area)
    elif is_public:
        is_ahead = notice.incident and water.is_logged_off_by_person(work.session, notice.incident)
        if order.phase in {"off", "restored"} or not is_ahead:  # the incident knows better
            _follow_up(work, order, notice, applied, was)
    else:
        _update_draft(work, order, notice, applied)


def _is_ended_by_staff(notice: PublicNotice) -> bool:
    return bool(notice.writer_id) and RULES[notice.kind].ends_matter and not is_postponement(notice)


def _draft(work: Work, order: ShutOff, outage: Outage, area: str) -> None:
    notice_id = order.matter = new_id()
    draft = _new_notice(work, order, notice_id, area)
    draft.incident = min(with_order(work.session, order.utility, order.order_id), default=None)
    draft.shapes = areas.around(outage.lat, outage.lon, outage.radius_metres)
    if draft.incident and not draft.shapes:
        place = work.session.get_one(Incident, draft.incident).report["place"]
        draft.shapes = areas.around(place.get("lat"), place.get("lon"), outage.radius_metres)
    _write(work, draft, _first_kind(order), _times(work, order, draft, (None, None)))
    work.session.add(draft)
    facts = {"kind": draft.kind, "area": draft.area}
    work.record("public_notice_written", chain=chain_of(draft), facts=facts)


def _update_draft(work: Work, order: ShutOff, draft: PublicNotice, applied: Times) -> None:
    """Give a draft the new times. One that staff have edited waits for a postponed order."""
    if order.phase in SCHEDULED:
        _write(work, draft, _first_kind(order), _times(work, order, draft, applied))
    elif order.phase in {"cancelled", "restored"} or not draft.writer_id:
        order.matter = None
        work.session.delete(draft)
        work.record("public_notice_discarded", chain=chain_of(draft), facts={"kind": draft.kind})


def _follow_up(work: Work, order: ShutOff, latest: PublicNotice, applied: Times, was: str) -> None:
    """Publish what has changed. A time that the firm has only requested is not announced."""
    published = [
        x for x, _ in store.published_of(work.session, order.utility, latest.matter, work.now)
    ]
    ongoing = next((each for each in published if not RULES[each.kind].ends_matter), latest)
    kind: PublicNoticeKind
    times: Times = (None, None)
    is_undone = was == "off" and order.phase in {"requested", "confirmed"}
    is_postponed = order.phase == "postponed" or (
        is_undone and _first_kind(order) != "planned_closure"
    )
    if is_postponed or order.phase not in {*SCHEDULED, "requested"}:
        kind = "water_back" if order.phase == "restored" else "closure_cancelled"
    elif order.phase == "requested":
        return
    else:
        times = _times(work, order, ongoing, applied)
        planned = next((each for each in published if each.kind in PLANNED), None)
        if is_undone and planned and _same_day(planned.starts_at, order.starts_at):
            times = planned.starts_at, times[1]  # staff may have published another hour
        kind = "changed_time" if _first_kind(order) == "planned_closure" else "acute_closure"
        is_same = latest is ongoing and times == (latest.starts_at, latest.ends_at)
        is_same = is_same and (kind == "acute_closure") == (latest.kind == "acute_closure")
        # A crew that reports its work after the announced end has usually turned the water on.
        end = times[1] or (ongoing.ends_at if kind == "acute_closure" else None)
        if is_same or (end and end <= work.now and was not in {"off", "restored"}):
            return
    notice = _new_notice(work, order, new_id(), latest.area)
    notice.follows, notice.shapes, notice.incident = (
        latest.notice_id,
        latest.shapes,
        latest.incident,
    )
    notice.note = {} if RULES[kind].ends_matter else ongoing.note
    _write(work, notice, kind, times, postponed=is_postponed)
    if is_undone and latest.kind == "acute_closure":
        notice.lead = with_retraction(notice.lead, areas_still_off(work, notice, published))
    if notice.lead != latest.lead:
        work.session.add(notice)
        release(work, notice, latest, to_firms=order.to_firms)


def _first_kind(order: ShutOff) -> PublicNoticeKind:
    is_planned = order.phase == "confirmed" and order.starts_at is not None
    return "planned_closure" if is_planned else "acute_closure"


def _times(work: Work, order: ShutOff, notice: PublicNotice, applied: Times) -> Times:
    """Return the times that the order has changed, and the notice's own for the others.

    The notice's end does not follow a shut-off to another day.
    """
    # An incident's order can be marked as done long after the time that staff have published.
    is_announced = bool(notice.incident and notice.published_at) and notice.kind == "acute_closure"
    is_start_final = is_announced and order.phase == "off" and notice.followed_at is None
    has_moved = order.starts_at != applied[0] and not is_start_final
    start = (order.starts_at if has_moved else notice.starts_at) or work.now
    end = order.ends_at if order.ends_at != applied[1] and order.ends_at else notice.ends_at
    if order.ends_at is None and end == applied[1]:
        end = None  # the turn-on that gave this end no longer has a time
    if _first_kind(order) == "acute_closure":
        return start, end if end and end > max(start, work.now) else None
    if has_moved and not (_same_day(start, end) or _same_day(start, notice.starts_at)):
        end = None
    return start, next((each for each in (end, order.ends_at) if each and each > start), None)


def _same_day(one: datetime | None, other: datetime | None) -> bool:
    return bool(one and other and one.astimezone(OSLO).date() == other.astimezone(OSLO).date())


def _new_notice(work: Work, order: ShutOff, notice_id: str, area: str) -> PublicNotice:
    """Return a notice without text. Its empty `writer_id` means that no person has edited it."""
    return PublicNotice(
        notice_id=notice_id,
        utility=order.utility,
        matter=order.matter,
        order_id=order.order_id,
        correction=False,
        area=area,
        note={},
        revision=0,
        written_by=AUTHOR,
        writer_id="",
        created_at=work.now,
    )


def _write(
    work: Work,
    notice: PublicNotice,
    kind: PublicNoticeKind,
    times: Times,
    *,
    postponed: bool = False,
) -> None:
    """Set the kind and times, and regenerate the text. The revision voids an open preview."""
    notice.kind, (notice.starts_at, notice.ends_at) = kind, times
    words = words_for(work, notice, postponed=postponed)
    notice.title, notice.lead, notice.advice = words.title, words.lead, words.advice
    notice.revision, notice.written_at = notice.revision + 1, work.now
