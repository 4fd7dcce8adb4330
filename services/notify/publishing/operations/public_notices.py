"""Operations that draft, release and follow up public notices (driftsmeldinger)."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import Actor, Nothing
from services.notify.contract.errors import (
    PublicNoticeMisplaced,
    PublicNoticeNotFound,
    PublicNoticeOvertaken,
    SecondPersonNeeded,
)
from services.notify.contract.events.public_notices import PublicNoticePublished
from services.notify.contract.operations.public_notices import (
    DiscardPublicNotice,
    GetPublicNotice,
    ListPublicNotices,
    PublishPublicNotice,
    WritePublicNotice,
)
from services.notify.contract.types.incidents import Colleague
from services.notify.contract.types.public_notices import (
    NoticeDesk,
    PublicNoticeKind,
    PublicNotices,
    PublicNoticeView,
)
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.directory import store as contacts
from services.notify.directory.store import Recipient
from services.notify.domain.access import NOTICE_AUTHORS, ensure_role, may_write_notices
from services.notify.incidents.locked_incident import find_incident, write_log
from services.notify.public_notices import approval, store
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import RULES, fits, follow_ups, shown_until, times
from services.notify.public_notices.texts import Words, write
from services.notify.settings import notice_lists


def list_public_notices(request: ListPublicNotices, work: Work) -> PublicNotices:
    """List notices, newest first. Only staff who write notices see drafts."""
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
    items = [_view(row, holds, reader) for row, holds in found[: request.limit]]
    more = len(found) > request.limit
    return PublicNotices(items=items, next=items[-1].notice_id if more else None)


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
        asked = approval.releasers(work.session, found[0])
        return PublicNotices(items=[_view(*found, reader, asked)])
    matter = store.published_of(work.session, request.utility, found[0].matter, work.now)
    return PublicNotices(items=[_view(row, holds, reader) for row, holds in matter])


def write_public_notice(request: WritePublicNotice, work: Work) -> PublicNoticeView:
    """Create or update a draft from its template. The actor becomes its author.

    Raises RoleMissing, PublicNoticeNotFound, PublicNoticeMisplaced, IncidentNotFound, Overtaken,
    and InvalidRequest for invalid times.
    """
    ensure_role(work.actor, *NOTICE_AUTHORS)
    draft = _draft(work, request.notice_id) if request.notice_id else _new_draft(request, work)
    if request.notice_id:
        request.ensure_newest(f"{draft.revision}")
    elif request.incident:
        draft.incident = find_incident(work, request.incident, *NOTICE_AUTHORS).reference
    before = _published(work, draft.follows).kind if draft.follows else None
    if not fits(request.kind, before, correction=draft.correction):
        raise PublicNoticeMisplaced
    starts_at, ends_at = times(request.kind, request.starts_at, request.ends_at, work.now)
    words = _words(work, request.kind, request.area, starts_at, ends_at)
    draft.kind, draft.area, draft.starts_at, draft.ends_at = (
        request.kind,
        request.area,
        starts_at,
        ends_at,
    )
    draft.shapes = request.model_dump()["shapes"]
    draft.title, draft.lead, draft.advice = words.title, words.lead, words.advice
    draft.note = {language: text for language, text in request.note.items() if text}
    draft.revision, draft.written_at = draft.revision + 1, work.now
    draft.written_by, draft.writer_id = work.actor.name, work.actor.user_id
    work.session.add(draft)
    facts = {"kind": draft.kind, "area": draft.area}
    work.record("public_notice_written", chain=_chain(draft), facts=facts)
    if RULES[draft.kind].two_persons:
        approval.ask(work, draft)
    return _view(draft, False, work.actor)


def publish_public_notice(request: PublishPublicNotice, work: Work) -> PublicNoticeView:
    """Publish and mail a draft, superseding the previous notice about the same disruption.

    Raises RoleMissing, PublicNoticeNotFound, PublicNoticeOvertaken, SecondPersonNeeded, and
    InvalidRequest if its end time has passed.
    """
    ensure_role(work.actor, *NOTICE_AUTHORS)
    draft = _draft(work, request.notice_id)
    if draft.revision != request.revision:
        raise PublicNoticeOvertaken
    if RULES[draft.kind].two_persons and draft.writer_id == work.actor.user_id:
        raise SecondPersonNeeded
    times(draft.kind, draft.starts_at, draft.ends_at, work.now)
    if _words(work, draft.kind, draft.area, draft.starts_at, draft.ends_at).lead != draft.lead:
        raise PublicNoticeOvertaken
    if draft.follows:
        before = _published(work, draft.follows)
        if before.followed_at is not None:
            raise PublicNoticeOvertaken
        before.followed_at = work.now
    draft.published_at, draft.released_by = work.now, work.actor.name
    draft.shown_until = shown_until(draft.kind, draft.ends_at, work.now)
    _send_by_mail(work, draft, to_firms=request.to_firms)
    view = _view(draft, True, work.actor)
    if draft.incident:
        title = view.title["nb"]
        write_log(work, draft.incident, "tell_public", by=work.actor.name, at=work.now, text=title)
    content = view.model_dump(exclude={"published_at", "holds", "desk"})
    work.emit(PublicNoticePublished(**content))
    return view


def discard_public_notice(request: DiscardPublicNotice, work: Work) -> Nothing:
    """Delete a draft. Its audit log entries remain.

    Raises RoleMissing, and PublicNoticeNotFound (also for a published notice).
    """
    ensure_role(work.actor, *NOTICE_AUTHORS)
    draft = _draft(work, request.notice_id)
    work.session.delete(draft)
    work.record("public_notice_discarded", chain=_chain(draft), facts={"kind": draft.kind})
    return Nothing()


def _draft(work: Work, notice_id: str) -> PublicNotice:
    """Lock and return a draft. Raises PublicNoticeNotFound, also for a published notice."""
    found = store.lock(work.session, work.actor.utility, notice_id)
    if found is None or found.published_at is not None:
        raise PublicNoticeNotFound
    return found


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
        created_at=work.now,
    )


def _words(
    work: Work,
    kind: PublicNoticeKind,
    area: str,
    starts_at: datetime | None,
    ends_at: datetime | None,
) -> Words:
    """Generate the notice's text. A "water is back" notice also lists current boil-water areas."""
    boiling = (
        store.areas_to_boil(work.session, work.actor.utility, work.now)
        if kind == "water_back"
        else []
    )
    return write(kind, area, starts_at, ends_at, boiling=boiling)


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
        [*lists, *firms],
        lambda language: {
            "title": notice.title[language],
            "lead": notice.lead[language],
            "advice": notice.advice[language],
            "note": notice.note.get(language) or notice.note.get("nb", ""),
            "link": links.contractor(f"/driftsmeldinger/{notice.notice_id}"),
        },
        about=notice.notice_id,
    )


def _chain(notice: PublicNotice) -> str:
    """Return the key under which the notice's audit log entries are grouped."""
    return f"public_notice:{notice.notice_id}"


def _view(
    notice: PublicNotice, holds: bool, writer: Actor | None, may_release: Sequence[Colleague] = ()
) -> PublicNoticeView:
    """Return the view of a notice, with the staff-only fields if `writer` is given."""
    return PublicNoticeView(
        notice_id=notice.notice_id,
        matter=notice.matter,
        kind=notice.kind,
        correction=notice.correction,
        area=notice.area,
        shapes=notice.shapes,
        starts_at=notice.starts_at,
        ends_at=notice.ends_at,
        title=notice.title,
        lead=notice.lead,
        note=notice.note,
        advice=notice.advice,
        published_at=notice.published_at,
        holds=holds,
        desk=_desk(notice, writer, may_release) if writer else None,
    )


def _desk(notice: PublicNotice, writer: Actor, may_release: Sequence[Colleague]) -> NoticeDesk:
    is_last = notice.published_at is not None and notice.followed_at is None
    return NoticeDesk(
        revision=notice.revision,
        written_by=notice.written_by,
        released_by=notice.released_by,
        two_persons=RULES[notice.kind].two_persons,
        needs_another=RULES[notice.kind].two_persons and notice.writer_id == writer.user_id,
        may_be_followed=is_last,
        follow_ups=follow_ups(notice.kind) if is_last else [],
        may_release=list(may_release),
    )
