"""Convert seminars to their contract views."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from services.chassis.db.work import Work
from services.chassis.norway import end_of_day
from services.notify.contract.types.seminars import (
    AnsweredQuestion,
    OwnFeedback,
    OwnSignUp,
    SeminarDesk,
    SeminarRow,
    SeminarState,
    SeminarView,
    SlotView,
    Venue,
)
from services.notify.directory.rules import is_editor
from services.notify.public_files.pages import files_of
from services.notify.seminars.model import Seminar, SeminarSignUp, SeminarSlot
from services.notify.seminars.rules import state_of
from services.notify.seminars.store import invitations, remarks


def page_of(seminar: Seminar) -> str:
    """Return the page key, `seminar:<slug>`, that the seminar's files are stored under."""
    return f"seminar:{seminar.slug}"


def state(seminar: Seminar, slots: Sequence[SeminarSlot], now: datetime) -> SeminarState:
    """Return the seminar's state at `now`."""
    return state_of(
        published_at=seminar.published_at,
        called_off_at=seminar.called_off_at,
        closes_at=end_of_day(seminar.answer_by),
        ends_at=max(slot.ends_at for slot in slots),
        now=now,
    )


def row(seminar: Seminar, slots: Sequence[SeminarSlot], now: datetime) -> SeminarRow:
    return SeminarRow(
        slug=seminar.slug,
        title=seminar.title,
        state=state(seminar, slots, now),
        venue=Venue.model_validate(seminar.venue),
        closes_at=end_of_day(seminar.answer_by),
        slots=[_slot(slot) for slot in slots],
    )


def view(
    work: Work,
    seminar: Seminar,
    slots: Sequence[SeminarSlot],
    sign_ups: Sequence[SeminarSignUp],
) -> SeminarView:
    """Return a seminar's full view, with a firm's own sign-ups or the editor-only fields."""
    reader = work.actor
    is_its_editor = is_editor(reader, seminar.utility)
    content = remarks.stored_remarks(work.session, seminar.seminar_id)
    return SeminarView(
        **dict(row(seminar, slots, work.now)),
        revision=seminar.revision,
        changed_at=seminar.changed_at,
        about=seminar.about,
        called_off_why=seminar.called_off_why,
        own=[
            own(each, sign_ups)
            for each in sign_ups
            if reader.audience == "contractor" and each.firm_id == reader.firm_id
        ],
        thanks=seminar.thanks,
        files=files_of(work.session, seminar.utility, page_of(seminar), to_editor=is_its_editor),
        answers=[
            AnsweredQuestion(question=each.text, answer=each.answer)
            for each in content
            if each.is_public
        ],
        feedback=next(
            (
                OwnFeedback(useful=each.useful, text=each.text)
                for each in reversed(content)
                if each.useful and reader.user_id and each.person_id == reader.user_id
            ),
            None,
        ),
        desk=_editor_view(work, seminar, slots, sign_ups) if is_its_editor else None,
    )


def _editor_view(
    work: Work,
    seminar: Seminar,
    slots: Sequence[SeminarSlot],
    sign_ups: Sequence[SeminarSignUp],
) -> SeminarDesk:
    return SeminarDesk(
        day=seminar.day,
        answer_by=seminar.answer_by,
        invited=len(invitations.invited(work.session, seminar)),
        to_invite=len(invitations.to_invite(work.session, seminar, slots, sign_ups)),
    )


def own(sign_up: SeminarSignUp, every: Sequence[SeminarSignUp]) -> OwnSignUp:
    """Return the view of a sign-up, with its waiting list position among the sign-ups in
    `every`.
    """
    ahead = (
        each.slot == sign_up.slot and each.seated_at is None for each in _until(sign_up, every)
    )
    return OwnSignUp(
        slot=sign_up.slot,
        headcount=sign_up.headcount,
        names=sign_up.names,
        needs=sign_up.needs,
        questions=sign_up.questions,
        waits_as=None if sign_up.seated_at else sum(ahead),
    )


def _until(last: SeminarSignUp, every: Sequence[SeminarSignUp]) -> Sequence[SeminarSignUp]:
    """Return the sign-ups up to and including `last`."""
    return [each for each in every if each.sign_up_id <= last.sign_up_id]


def _slot(slot: SeminarSlot) -> SlotView:
    return SlotView(
        number=slot.number,
        starts_at=slot.starts_at,
        ends_at=slot.ends_at,
        capacity=slot.capacity,
        free=slot.capacity - slot.taken,
        waiting=slot.waiting,
        came=slot.came,
        professions=slot.professions,
        programme=slot.programme,
    )
