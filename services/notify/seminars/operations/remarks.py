"""Operations on seminar remarks: questions asked beforehand and feedback given afterwards."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.contract.errors import RemarkNotFound, SeminarNotFound, SeminarNotHeld
from services.notify.contract.operations.seminar_remarks import (
    AnswerRemark,
    GiveFeedback,
    ListRemarks,
)
from services.notify.contract.types.seminars import Remarks, RemarkView, SeminarView
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import in_language
from services.notify.seminars.locked_seminar import LockedSeminar
from services.notify.seminars.mail import guest
from services.notify.seminars.model import Seminar, SeminarRemark
from services.notify.seminars.store import remarks, seminars


def give_feedback(request: GiveFeedback, work: Work) -> SeminarView:
    """Store feedback from a member of a firm that had seats. It replaces their unhandled feedback.

    Raises SeminarNotFound, SeminarNotHeld.
    """
    actor, seminar = work.actor, LockedSeminar.load(work, request.slug)
    had_seats = any(each.firm_id == actor.firm_id and each.seated_at for each in seminar.sign_ups)
    if seminar.state != "held" or not had_seats:
        raise SeminarNotHeld
    every = remarks.stored_remarks(work.session, seminar.row.seminar_id)
    own = next(
        (
            each
            for each in every
            if each.person_id == actor.user_id and each.useful and not each.settled_by
        ),
        None,
    )
    if own is None:
        own = SeminarRemark(
            remark_id=new_id(),
            seminar_id=seminar.row.seminar_id,
            firm_id=actor.firm_id,
            firm_name=actor.firm_name,
            person_id=actor.user_id,
            answer="",
            settled_by="",
            is_public=False,
        )
        work.session.add(own)
    own.useful, own.text = request.feedback.useful, request.feedback.text
    seminar.record("seminar_feedback_given", useful=own.useful)
    return seminar.view()


def list_remarks(request: ListRemarks, work: Work) -> Remarks:
    """List a seminar's remarks, open ones first. Raises SeminarNotFound."""
    seminar = seminars.get(work.session, work.actor.utility, request.slug)
    if seminar is None:
        raise SeminarNotFound
    sign_ups = seminars.sign_ups_of(work.session, seminar.seminar_id)
    every = remarks.with_questions(work.session, seminar.seminar_id, sign_ups)
    return Remarks(items=sorted(map(_view, every), key=lambda each: bool(each.settled_by)))


def answer_remark(request: AnswerRemark, work: Work) -> RemarkView:
    seminar = LockedSeminar.load(work, request.slug)
    every = remarks.with_questions(work.session, seminar.row.seminar_id, seminar.sign_ups)
    remark = next((each for each in every if each.remark_id == request.remark_id), None)
    if remark is None or remark.settled_by:
        raise RemarkNotFound
    remark.answer, remark.settled_by = request.answer, work.actor.name
    remark.is_public = request.is_public and bool(request.answer)
    work.session.add(remark)
    if remark.answer:
        _send_answer(work, seminar.row, remark)
    seminar.record("seminar_remark_settled", answered=bool(remark.answer))
    return _view(remark)


def _send_answer(work: Work, seminar: Seminar, remark: SeminarRemark) -> None:
    queue_message(
        work,
        "seminar_answer",
        [guest(remark.person_id, remark.firm_id)],
        lambda language: {
            "title": in_language(seminar.title, language),
            "question": remark.text,
            "note": remark.answer,
            "link": links.contractor(f"/fagdager/{seminar.slug}"),
        },
        about=remark.remark_id,
    )


def _view(remark: SeminarRemark) -> RemarkView:
    return RemarkView(
        remark_id=remark.remark_id,
        firm=remark.firm_name,
        useful=remark.useful,
        text=remark.text,
        answer=remark.answer,
        settled_by=remark.settled_by,
        is_public=remark.is_public,
    )
