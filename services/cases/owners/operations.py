"""Operations that ask the owner, and that serve the owner's link."""

from __future__ import annotations

from typing import Any

from sqlalchemy import func, select

from services.cases.case.locked import LockedCase
from services.cases.case_rules import intake
from services.cases.contract.errors import ActionNotOpen, FirmNotApproved, OwnerLinkInvalid
from services.cases.contract.events.owners import OwnerAnswered
from services.cases.contract.operations.owners import (
    AnswerAsOwner,
    GetOwnerPage,
    SendOwnerLink,
    SendOwnerSignature,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.owners import OwnerPage, OwnerState
from services.cases.domain.owner import Owner
from services.cases.owners import links
from services.cases.owners.model import OwnerLink
from services.cases.owners.page import may_answer, page_of
from services.cases.store import cases, documents, identity
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import Actor, FieldError, InvalidRequest, Nothing

MAX_LINKS_BY_FIRM = 5


def send_owner_link(request: SendOwnerLink, work: Work) -> CaseView:
    """Raises CaseNotFound, ActionNotOpen, InvalidRequest. The gateway applies the SMS limits."""
    identity.ensure_used(work, "owner_links")
    case, owner = _lock(work, request.case_id)
    contact = request.mobile or request.email
    if not contact:
        raise InvalidRequest(errors=[FieldError(field="mobile", code="missing")])
    sent = work.session.scalar(select(func.count()).where(OwnerLink.case_id == case.row.id)) or 0
    if case.by_firm and sent >= MAX_LINKS_BY_FIRM:
        raise InvalidRequest(errors=[FieldError(field="mobile", code="owner_links_spent")])
    if contact != owner.contact:
        owner = owner.model_copy(update={"contact": contact, "generation": new_id()})
    links.send(case, owner, asks=owner.state == "waiting" and may_answer(case.row, owner))
    return case.view()


def send_owner_signature(request: SendOwnerSignature, work: Work) -> CaseView:
    """Raises CaseNotFound, ActionNotOpen, DocumentNotReady."""
    case, owner = _lock(work, request.case_id)
    documents.mark_submitted(work, case.row.id, [request.document_id])
    _record(case, owner, "signed", {"document_ids": [request.document_id]})
    return case.view()


def get_owner_page(request: GetOwnerPage, work: Work) -> OwnerPage:
    return page_of(*_open(work, request.secret))


def answer_as_owner(request: AnswerAsOwner, work: Work) -> Nothing:
    """Record the answer, which the owner can change until the decision. Raises ActionNotOpen."""
    case, owner = _open(work, request.secret)
    if request.confirms and owner.state == "confirmed":
        return Nothing()
    if not may_answer(case.row, owner) or (request.confirms and case.row.repair):
        raise ActionNotOpen(action="answer_as_owner", status=case.row.status, reason="status")
    if request.confirms:
        _record(
            case, owner, "confirmed", {"via": owner.masked_contact, "agent": case.row.firm.name}
        )
    elif request.reason:
        _record(case, owner, "objected", {"via": owner.masked_contact, "reason": request.reason})
    else:
        raise InvalidRequest(errors=[FieldError(field="reason", code="missing")])
    return Nothing()


def _lock(work: Work, case_id: str) -> tuple[LockedCase, Owner]:
    """Lock a case that has an owner. A firm must not override the owner's answer."""
    case = LockedCase.load(work, case_id)
    row, owner = case.row, case.row.owner
    if case.by_firm:
        case.ensure_applicant()
        if not work.actor.firm_approved:
            raise FirmNotApproved
    if owner is None or (
        case.by_firm and not (owner.state == "waiting" and may_answer(row, owner))
    ):
        raise ActionNotOpen(action="ask_owner", status=row.status, reason="status")
    return case, owner


def _open(work: Work, secret: str) -> tuple[LockedCase, Owner]:
    """Lock the link's case for an anonymous actor, ignoring any session on the device."""
    link = work.session.get(OwnerLink, links.hash_of(secret))
    if link is None or link.expires_at <= work.now:
        raise OwnerLinkInvalid
    row = cases.lock_for_event(work.session, link.case_id, link.utility)
    if row is None or row.owner is None or row.owner.generation != link.generation:
        raise OwnerLinkInvalid
    if not identity.uses(work.session, link.utility, "owner_links"):
        raise OwnerLinkInvalid
    work.actor = Actor(utility=link.utility)
    return LockedCase(work, row), row.owner


def _record(case: LockedCase, owner: Owner, state: OwnerState, facts: dict[str, Any]) -> None:
    row, now = case.row, case.work.now
    answer = {"state": state, "answered_at": now, "reason": facts.get("reason", "")}
    row.owner = owner.model_copy(update={**answer, "answers": owner.answers + 1})
    case.note(f"owner_{state}", facts)
    case.emit(OwnerAnswered, state=state, document_ids=facts.get("document_ids", []))
    if state == "objected":
        row.utility_news_at = now
    case.work.session.flush()  # objections are read with SQL
    intake.accept_if_ready(case.work, row)
