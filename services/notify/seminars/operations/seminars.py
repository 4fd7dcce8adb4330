"""Operations that plan, publish and cancel seminars (fagdager)."""

from __future__ import annotations

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.notify.contract.errors import (
    SeminarNotFound,
    SeminarNotHeld,
    SeminarOver,
)
from services.notify.contract.events.seminars import SeminarCalledOff, SeminarPublished
from services.notify.contract.operations.seminars import (
    CallOffSeminar,
    GetSeminar,
    ListSeminars,
    PublishSeminar,
    ThankForSeminar,
    WriteSeminar,
)
from services.notify.contract.types.seminars import SeminarList, SeminarView, Venue
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import in_language
from services.notify.directory.rules import is_editor
from services.notify.public_files.pages import publish_files_changed, remove_all
from services.notify.seminars import views
from services.notify.seminars.locked_seminar import LockedSeminar
from services.notify.seminars.mail import guest, notify_slot
from services.notify.seminars.rules import ensure_bokmal, ensure_sound
from services.notify.seminars.store import seminars


def list_seminars(request: ListSeminars, work: Work) -> SeminarList:
    if request.which == "drafts" and not is_editor(work.actor, request.utility):
        return SeminarList(items=[])
    rows, cursor = seminars.list_page(work.session, request, work.now.astimezone(OSLO).date())
    shown = [seminar for (seminar,) in rows]
    slots = seminars.slots_of(work.session, [each.seminar_id for each in shown])
    return SeminarList(
        items=[views.row(each, slots[each.seminar_id], work.now) for each in shown],
        next=cursor,
    )


def get_seminar(request: GetSeminar, work: Work) -> SeminarView:
    session, reader = work.session, work.actor
    found = seminars.get(session, request.utility, request.slug)
    if found is None or not (found.published_at or is_editor(reader, request.utility)):
        raise SeminarNotFound
    slots = seminars.slots_of(session, [found.seminar_id])[found.seminar_id]
    sign_ups = seminars.sign_ups_of(session, found.seminar_id) if reader.user_id else []
    return views.view(work, found, slots, sign_ups)


def write_seminar(request: WriteSeminar, work: Work) -> SeminarView:
    """Create a draft or update a seminar, without changing whether it is published.

    Firms that signed up are notified of a new time or venue. Raises SeminarNotFound, Overtaken,
    SlotInUse, and InvalidRequest for an invalid plan.
    """
    texts = request.model_dump(include={"title", "about"})
    ensure_sound(texts, request.slots)
    seminar = (
        LockedSeminar.load(work, request.slug)
        if request.slug
        else LockedSeminar.begin(work, request.title["nb"], request.day)
    )
    row = seminar.row
    if request.slug:
        request.ensure_newest(f"{row.revision}")
        request = request.over(venue=Venue.model_validate(row.venue))
    venue = request.venue.model_dump()
    is_elsewhere = row.revision > 0 and row.venue != venue
    row.title, row.about = texts["title"], texts["about"]
    row.venue, row.day, row.answer_by = venue, request.day, request.answer_by
    row.revision, row.changed_at = row.revision + 1, work.now
    moved = seminar.divide(request.day, request.slots)
    for slot in seminar.slots if is_elsewhere else moved:
        if slot.starts_at > work.now:
            who, about = seminar.of_slot(slot), f"{row.revision}"
            notify_slot(work, "seminar_moved", row, slot, who, about=about)
    seminar.record("seminar_written", day=f"{row.day}")
    return seminar.view()


def publish_seminar(request: PublishSeminar, work: Work) -> SeminarView:
    """Publish a seminar; idempotent. Raises SeminarNotFound, Overtaken."""
    seminar = LockedSeminar.load(work, request.slug)
    row = seminar.row
    request.ensure_newest(f"{row.revision}")
    if row.published_at is None:
        row.published_at = work.now
        publish_files_changed(work, views.page_of(row), row.published_at)
        work.emit(SeminarPublished(slug=row.slug, title=row.title, day=row.day))
    return seminar.view()


def thank_for_seminar(request: ThankForSeminar, work: Work) -> SeminarView:
    """Store the thank-you note and mail it to attendees. Later edits change only the page.

    Raises SeminarNotFound, SeminarNotHeld, Overtaken, and InvalidRequest without bokmål.
    """
    thanks = request.model_dump(include={"thanks"})
    ensure_bokmal(thanks)
    seminar = LockedSeminar.load(work, request.slug)
    if seminar.state != "held":
        raise SeminarNotHeld
    row = seminar.row
    request.ensure_newest(f"{row.revision}")
    is_correction = bool(row.thanks)
    row.thanks = thanks["thanks"]
    row.revision, row.changed_at = row.revision + 1, work.now
    came = [each for each in seminar.sign_ups if each.seated_at and each.came != 0]
    reported = queue_message(
        work,
        "seminar_thanks",
        [guest(each.contact_id, each.firm_id) for each in came],
        lambda language: {
            "title": in_language(row.title, language),
            "note": in_language(row.thanks, language),
            "link": links.contractor(f"/fagdager/{row.slug}"),
        },
        about=row.seminar_id,
    )
    if is_correction:
        seminar.record("seminar_thanks_corrected", told=reported)
    else:
        seminar.record("seminar_thanks", told=reported)
    return seminar.view()


def call_off_seminar(request: CallOffSeminar, work: Work) -> Nothing:
    seminar = LockedSeminar.load(work, request.slug)
    row, state = seminar.row, seminar.state
    if state in ("held", "called_off"):
        raise SeminarOver
    request.ensure_newest(f"{row.revision}")
    if state == "draft":
        remove_all(work, views.page_of(row))
        seminars.discard(work.session, row)
        seminar.record("seminar_discarded")
        return Nothing()
    row.called_off_at, row.called_off_why = work.now, request.reason
    row.revision, row.changed_at = row.revision + 1, work.now
    work.emit(SeminarCalledOff(slug=row.slug, title=row.title, day=row.day))
    for slot in seminar.slots:
        who = seminar.of_slot(slot)
        notify_slot(work, "seminar_called_off", row, slot, who, about="", reason=request.reason)
    return Nothing()
