"""Operations that draft, release and follow up public notices (driftsmeldinger)."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import (
    Change,
    FieldError,
    Nothing,
    Question,
)
from services.chassis.messages.versions import ensure_issued
from services.notify.contract.errors import (
    PublicNoticeMisplaced,
    PublicNoticeNotFound,
    PublicNoticeOvertaken,
    SecondPersonNeeded,
)
from services.notify.contract.operations.public_notices import (
    DiscardPublicNotice,
    GetOrderNotice,
    GetPublicNotice,
    ListPublicNotices,
    PublishPublicNotice,
    WritePublicNotice,
)
from services.notify.contract.types.public_notices import (
    Corner,
    PublicNotices,
    PublicNoticeView,
)
from services.notify.directory.rules import may_write_notices
from services.notify.directory.store import uses
from services.notify.incidents import water
from services.notify.incidents.locked_incident import find_incident
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store.incidents import with_outage
from services.notify.incidents.views import view
from services.notify.outages import store as outages
from services.notify.public_notices import approval, store
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import RULES, fits, times
from services.notify.public_notices.situation import Board, Situation
from services.notify.publishing import notice_facts
from services.notify.publishing.notice_views import notice_view
from services.notify.publishing.release import chain_of, release, write_text


def list_public_notices(request: ListPublicNotices, work: Work) -> PublicNotices:
    writes = may_write_notices(work.actor, request.utility)
    if request.which == "drafts" and not writes:
        return PublicNotices(items=[])
    found = store.list_page(
        work.session,
        request.utility,
        which=request.which,
        at=work.now,
        cursor=request.cursor,
        limit=request.limit + 1,
    )
    reader = work.actor if writes else None
    shown, cursor = paginate(found, request.limit, lambda last: last[0].notice_id)
    board = Board(work, request.utility)
    if request.which == "holding":
        shown = [each for each in shown if not board.is_contradicted(each[0])]
    items = [notice_view(work, row, holds, reader, board=board) for row, holds in shown]
    return PublicNotices(items=items, next=cursor)


def get_public_notice(request: GetPublicNotice, work: Work) -> PublicNotices:
    """Return all published notices about the same disruption, newest first.

    For a draft, return only that draft, and only to staff who write notices. Raises
    PublicNoticeNotFound.
    """
    found = store.get(work.session, request.utility, request.notice_id, work.now)
    writes = may_write_notices(work.actor, request.utility)
    if found is None or (found[0].published_at is None and not writes):
        raise PublicNoticeNotFound
    reader = work.actor if writes else None
    if reader and found[0].published_at is None:
        requested = approval.releasers(work.session, found[0])
        draft = notice_view(work, *found, reader, may_release=requested, counts_subscribers=True)
        return PublicNotices(items=[draft])
    matter = store.published_of(work.session, request.utility, found[0].matter, work.now)
    return PublicNotices(items=[notice_view(work, row, holds, reader) for row, holds in matter])


def get_order_notice(request: GetOrderNotice, work: Work) -> PublicNotices:
    session, utility = work.session, work.actor.utility
    outage = outages.of_order(session, utility, request.order_id)
    notice_id = store.current_id(session, outage.matter) if outage else None
    found = store.get(session, utility, notice_id, work.now) if notice_id else None
    if found is None:
        return PublicNotices(items=[])
    return PublicNotices(items=[notice_view(work, *found, work.actor, counts_subscribers=True)])


def write_public_notice(request: WritePublicNotice, work: Work) -> PublicNoticeView:
    """Create or update a draft from its template. The actor becomes its author.

    Raises PublicNoticeNotFound, PublicNoticeMisplaced, IncidentNotFound, and
    InvalidRequest for invalid times.
    """
    draft = _draft(work, request.notice_id) if request.notice_id else _new_draft(request, work)
    before = _published(work, draft.follows) if draft.follows else None
    if request.notice_id:
        shapes = [[Corner(**each) for each in shape] for shape in draft.shapes]
        is_default = RULES[draft.kind].ends_matter and draft.extent == "whole"
        request = request.over(draft, shapes=shapes, extent=None if is_default else draft.extent)
    elif request.incident:
        draft.incident = find_incident(work, request.incident).reference
    if before and request.correction and not request.notice_id:
        shapes = [[Corner(**at) for at in x] for x in Situation(work, before).own.shapes]
        end = before.ends_at if before.ends_at and before.ends_at > work.now else None
        request = request.over(
            shapes=shapes, starts_at=before.starts_at, ends_at=end, note=before.note
        )
    if not fits(request.kind, before.kind if before else None, correction=draft.correction):
        raise PublicNoticeMisplaced
    start = request.starts_at
    incident = work.session.get(Incident, draft.incident) if draft.incident else None
    if incident and start is None and request.kind == "acute_closure":
        start = water.shut_off_at(work.session, incident)
    starts_at, ends_at = times(
        request.kind, start, request.ends_at, work.now, is_open=_is_open(work, draft)
    )
    draft.kind, draft.area, draft.starts_at, draft.ends_at = (
        request.kind,
        request.area,
        starts_at,
        ends_at,
    )
    draft.shapes = request.model_dump()["shapes"]
    if before:
        notice_facts.set_extent(work, draft, before, request.extent)
        draft.postponed = draft.correction and before.postponed
    write_text(work, draft)
    draft.note = {language: text for language, text in request.note.items() if text}
    draft.written_by, draft.writer_id = work.actor.name, work.actor.user_id
    work.session.add(draft)
    facts = {"kind": draft.kind, "area": draft.area}
    work.record("public_notice_written", chain=chain_of(draft), facts=facts)
    if RULES[draft.kind].two_persons:
        approval.request_release(work, draft)
    return notice_view(work, draft, False, work.actor)


def publish_public_notice(request: PublishPublicNotice, work: Work) -> PublicNoticeView:
    """Publish and mail a draft, superseding the previous notice about the same disruption.

    Raises PublicNoticeNotFound, PublicNoticeOvertaken, SecondPersonNeeded, ShutOffNotConfirmed, and
    InvalidRequest if its end time has passed.
    """
    outages.lock(work.session, work.actor.utility)
    draft = _draft(work, request.notice_id)
    if RULES[draft.kind].two_persons and draft.writer_id == work.actor.user_id:
        if not (request.alone_because and approval.decides_alone(work.session, draft.utility)):
            raise SecondPersonNeeded
        facts = {"kind": draft.kind, "reason": request.alone_because}
        work.record("public_notice_released_alone", chain=chain_of(draft), facts=facts)
    times(draft.kind, draft.starts_at, draft.ends_at, work.now, is_open=_is_open(work, draft))
    before = _published(work, draft.follows) if draft.follows else None
    if before and before.followed_at is not None:
        raise PublicNoticeOvertaken
    if draft.incident and before is None:
        _ask_about_duplicates(work, draft, draft.incident)
    outage = notice_facts.outage_of(work, draft)
    outage.to_firms, draft.released_by = request.to_firms, work.actor.name
    is_warning = outage.kind == "closure" and not RULES[draft.kind].ends_matter
    reported = with_outage(work.session, outage.id) if is_warning else ()
    unseen = [x for x in reported if before is None or water.has_new_reports(work.session, x)]
    notice_facts.record(work, outage, draft)
    if unseen and uses(work.session, draft.utility, "address_alerts"):
        _ask_about_reports(work, water.unwarned(work.session, unseen[0]))
    release(work, draft, before, outage)
    return notice_view(work, draft, draft.followed_at is None, work.actor)


def _is_open(work: Work, draft: PublicNotice) -> bool:
    """Return whether the end may be unknown: a turn-on will give it, or the water is still off."""
    is_off = draft.correction and outages.state_of(work.session, draft.outage_id).phase == "off"
    return is_off or bool(draft.order_id)


def _ask_about_duplicates(work: Work, draft: PublicNotice, reference: str) -> None:
    """Ask before an incident gets a second notice of a kind that is already in effect."""
    for other, holds in store.about_incidents(work.session, [reference], work.now):
        error = FieldError(field="", code="already_announced", facts={"area": other.area})
        is_same = holds and other.kind == draft.kind
        work.checks.ask(Question("already_announced", is_same and other.notice_id, error))


def _ask_about_reports(work: Work, unwarned: Sequence[Incident]) -> None:
    """Ask before the neighbours of a report may be left without a warning."""
    for check, is_located in (("reports_without_position", False), ("reports_outside", True)):
        reports = [x for x in unwarned if bool(water.position_of(x)) == is_located]
        places = "; ".join(view(each, ()).place for each in reports)
        error = FieldError(field="", code=check, facts={"places": places})
        work.checks.ask(Question(check, [each.reference for each in reports], error))


def discard_public_notice(request: DiscardPublicNotice, work: Work) -> Nothing:
    """Delete a draft. Its audit log entries remain.

    Raises PublicNoticeNotFound (also for a published notice).
    """
    draft = _draft(work, request.notice_id)
    work.session.delete(draft)
    work.record("public_notice_discarded", chain=chain_of(draft), facts={"kind": draft.kind})
    return Nothing()


def _draft(work: Work, notice_id: str) -> PublicNotice:
    """Lock and return a draft. Raises Outdated, and PublicNoticeNotFound if it is published."""
    found = store.lock(work.session, work.actor.utility, notice_id)
    if found:
        work.checks.ensure_current(notice_id, partial(_changes_since, found))
    if found is None or found.published_at is not None:
        raise PublicNoticeNotFound
    return found


def _changes_since(notice: PublicNotice, revision: int) -> list[Change]:
    ensure_issued(revision, notice.revision)
    written_at = notice.written_at if notice.revision > revision else None
    done = {
        "write": (notice.written_by, written_at),
        "publish": (notice.released_by or "", notice.published_at),
    }
    return [
        Change(subject="notice", action=action, by=by, at=at)
        for action, (by, at) in done.items()
        if at
    ]


def _published(work: Work, notice_id: str) -> PublicNotice:
    """Lock and return a published notice, so that its follow-ups are written one at a time."""
    found = store.lock(work.session, work.actor.utility, notice_id)
    if found is None or found.published_at is None:
        raise PublicNoticeNotFound
    return found


def _new_draft(request: WritePublicNotice, work: Work) -> PublicNotice:
    notice_id = new_id()
    before = _published(work, request.follows) if request.follows else None
    return PublicNotice(
        notice_id=notice_id,
        utility=work.actor.utility,
        matter=before.matter if before else notice_id,
        follows=request.follows or None,
        correction=request.correction,
        revision=0,
        released_by=None,
        published_at=None,
        shown_until=None,
        followed_at=None,
        incident=before.incident if before else None,
        order_id=before.order_id if before else None,
        outage_id=before.outage_id if before else None,
        created_at=work.now,
    )
