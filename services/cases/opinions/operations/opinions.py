"""Operations to request, answer, withdraw and list opinions."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, timedelta

from services.cases.case import step_records
from services.cases.case.locked import LockedCase
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.journal import OpinionRecorded
from services.cases.contract.events.opinions import (
    OpinionAnswered,
    OpinionRequested,
    OpinionRequestWithdrawn,
)
from services.cases.contract.operations.opinions import (
    AnswerOpinion,
    CountWaitingOpinions,
    ListWaitingOpinions,
    RequestOpinion,
    WithdrawOpinionRequest,
)
from services.cases.contract.opinion_errors import NotInUnit, OpinionNotFound, OpinionNotOpen
from services.cases.contract.types.opinions import (
    OpinionCount,
    OpinionView,
    WaitingOpinion,
    WaitingOpinions,
)
from services.cases.contract.types.parties import PersonRef
from services.cases.domain.deadlines import local_day
from services.cases.domain.statuses import ENDED
from services.cases.model import Case, Opinion
from services.cases.opinions import store
from services.cases.opinions.events import about, to_unit
from services.cases.store import cases, opinions
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import FieldError, InvalidRequest

LONGEST_WAIT = timedelta(days=366)


def request_opinion(request: RequestOpinion, work: Work) -> OpinionView:
    case = cases.lock(work, request.case_id)
    if case.status in ENDED:
        raise ActionNotOpen(action="request_opinion", status=case.status, reason="status")
    unit = store.lock_unit(work.session, case.utility, request.unit_id)
    if unit is None or not store.list_member_ids(work.session, unit):
        code = "unit_empty" if unit else "unit_unknown"
        raise InvalidRequest(errors=[FieldError(field="unit_id", code=code)])
    _ensure_due_date(request.due_on, local_day(work.now))
    opinion = Opinion(
        id=new_id(),
        utility=case.utility,
        case_id=case.id,
        unit_id=unit.id,
        unit_name=unit.name,
        question=request.question,
        due_on=request.due_on,
        asked_by=_caller(work),
        asked_at=work.now,
        answer="",
    )
    work.session.add(opinion)
    work.emit(OpinionRequested(**about(opinion, case), **to_unit(work.session, opinion)))
    return opinions.view(work, opinion, case, _own_units(work))


def _ensure_due_date(due_on: date, today: date) -> None:
    if not today <= due_on <= today + LONGEST_WAIT:
        code = "date_in_the_past" if due_on < today else "over_a_year_ahead"
        raise InvalidRequest(errors=[FieldError(field="due_on", code=code)])


def answer_opinion(request: AnswerOpinion, work: Work) -> OpinionView:
    """Store the unit's opinion, and notify the person who asked and the case's caseworker.

    Raises CaseNotFound, OpinionNotFound, NotInUnit, OpinionNotOpen.
    """
    case, own_units = cases.lock(work, request.case_id), _own_units(work)
    opinion = _get(work, case, request.opinion_id)
    if opinion.unit_id not in own_units:
        raise NotInUnit
    _close(work, opinion, case)
    opinion.answer = request.answer
    LockedCase(work, case).emit(OpinionRecorded, steps=[step_records.of_opinion(opinion)])
    waiting = {opinion.asked_by.person_id, case.caseworker_id} - {work.actor.user_id}
    work.emit(
        OpinionAnswered(
            **about(opinion, case),
            recipient_ids=sorted(filter(None, waiting)),
            answered_by=_caller(work),
        )
    )
    return opinions.view(work, opinion, case, own_units)


def withdraw_opinion_request(request: WithdrawOpinionRequest, work: Work) -> OpinionView:
    case = cases.lock(work, request.case_id)
    opinion = _get(work, case, request.opinion_id)
    _close(work, opinion, case)
    work.emit(OpinionRequestWithdrawn(**about(opinion, case), **to_unit(work.session, opinion)))
    return opinions.view(work, opinion, case, ())


def list_waiting_opinions(_request: ListWaitingOpinions, work: Work) -> WaitingOpinions:
    session, actor, own_units = work.session, work.actor, _own_units(work)
    return WaitingOpinions(
        to_answer=[_row(work, *each, own_units) for each in store.list_to_answer(session, actor)],
        asked=[_row(work, *each, own_units) for each in store.list_requested(session, actor)],
    )


def count_waiting_opinions(_request: CountWaitingOpinions, work: Work) -> OpinionCount:
    return OpinionCount(to_answer=store.count_to_answer(work.session, work.actor))


def _get(work: Work, case: Case, opinion_id: str) -> Opinion:
    opinion = store.find(work.session, case.id, opinion_id)
    if opinion is None:
        raise OpinionNotFound
    return opinion


def _close(work: Work, opinion: Opinion, case: Case) -> None:
    state = opinions.state_of(work, opinion, case)
    if state not in opinions.UNANSWERED:
        raise OpinionNotOpen(state=state)
    opinion.closed_by, opinion.closed_at = _caller(work), work.now


def _row(work: Work, opinion: Opinion, case: Case, own_units: Collection[str]) -> WaitingOpinion:
    return WaitingOpinion(
        **dict(opinions.view(work, opinion, case, own_units)),
        case_id=case.id,
        number=case.number,
        type_title=case.type_title,
        place=case.place,
    )


def _own_units(work: Work) -> set[str]:
    return set(work.session.scalars(opinions.units_of(work.actor)))


def _caller(work: Work) -> PersonRef:
    return PersonRef(person_id=work.actor.user_id, name=work.actor.name)
