"""Operations that ask the owner, and that serve the owner's link."""

from __future__ import annotations

from dataclasses import replace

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
from services.cases.contract.types.owners import OwnerAction, OwnerPage
from services.cases.owners import links, rules, store
from services.cases.owners.consent import Consent
from services.cases.owners.model import OwnerAnswer, OwnerLink
from services.cases.owners.outcomes import outcome_of
from services.cases.owners.page import page_of
from services.cases.store import cases, documents, identity
from services.chassis.db import restores
from services.chassis.db.reads import record_case_read
from services.chassis.db.work import Work
from services.chassis.messages import Actor, FieldError, InvalidRequest, Nothing


def send_owner_link(request: SendOwnerLink, work: Work) -> CaseView:
    """Raises CaseNotFound, ActionNotOpen, InvalidRequest. The gateway applies the SMS limits."""
    identity.ensure_used(work, "owner_links")
    case = LockedCase.load(work, request.case_id)
    row, owner = case.row, Consent(case).owner
    contact = request.mobile or request.email or owner.contact
    _ensure_allowed(case, "link" if contact == owner.contact else "choose_recipient")
    if not contact:
        raise _refused("mobile", "missing")
    if not links.can_reach(contact):
        raise _refused("email", "required")
    sent = store.count_links(work.session, row.id, work.actor.firm_id) if case.by_firm else 0
    if sent >= rules.MAX_LINKS_BY_FIRM:
        raise _refused("mobile", "owner_links_spent")
    if contact != owner.contact:
        store.OWNER.set(row, owner.redirected(contact, by_staff=not case.by_firm))
        row.plugin_task = Consent(case).firm_task
    links.send(case, outcome_of(row), by=work.actor)
    return case.view()


def send_owner_signature(request: SendOwnerSignature, work: Work) -> CaseView:
    """Raises CaseNotFound, ActionNotOpen, DocumentNotReady, InvalidRequest."""
    case, document_id = LockedCase.load(work, request.case_id), request.document_id
    _ensure_allowed(case, "signature")
    file = documents.mark_submitted(work, case.row.id, [document_id])[document_id]
    used = {each.document_id for each, *_file in store.list_answers(work.session, case.row.id)}
    is_new = document_id not in {*used, *case.type.attachments(case.row.form)}
    if file.kind != rules.SIGNATURE_KIND or not is_new:
        raise _refused("document_id", "not_a_signature")
    _record(case, "signed", document_id=document_id)
    return case.view()


def get_owner_page(request: GetOwnerPage, work: Work) -> OwnerPage:
    case, consent = _open(work, request.secret)
    contact = consent.recipient
    reader = Actor(
        utility=case.row.utility,
        user_id=links.hash_of(f"{case.row.id} {contact}")[:32],
        name=f"Eierens lenke ({rules.masked(contact)})",
    )
    record_case_read(replace(work, actor=reader), case.row.id)
    return page_of(case, consent)


def answer_as_owner(request: AnswerAsOwner, work: Work) -> Nothing:
    """Add an answer; the owner can give another until the decision. Raises ActionNotOpen."""
    case, consent = _open(work, request.secret)
    if request.confirms and consent.own_answer and consent.own_answer.kind == "confirmed":
        return Nothing()
    if not consent.may_answer or (request.confirms and not consent.owner.must_confirm):
        raise ActionNotOpen(action="answer_as_owner", status=case.row.status, reason="status")
    if request.confirms:
        _record(case, "confirmed")
    elif request.reason:
        _record(case, "objected", reason=request.reason)
    else:
        raise _refused("reason", "missing")
    return Nothing()


def _ensure_allowed(case: LockedCase, action: OwnerAction) -> None:
    if case.by_firm:
        case.ensure_applicant()
        if not case.actor.firm_approved:
            raise FirmNotApproved
    if action not in Consent(case).actions:
        raise ActionNotOpen(action="ask_owner", status=case.row.status, reason="status")


def _open(work: Work, secret: str) -> tuple[LockedCase, Consent]:
    """Lock the link's case for an anonymous actor, ignoring any session on the device."""
    secret = secret.rstrip(".,;:!?)]>»\"'")  # some apps link the end of the sentence too
    link = work.session.get(OwnerLink, links.hash_of(secret))
    if link is None or link.expires_at <= work.now:
        raise OwnerLinkInvalid
    row = cases.lock_for_event(work.session, link.case_id, link.utility)
    if row is None or not identity.uses(work.session, link.utility, "owner_links"):
        raise OwnerLinkInvalid
    restores.ensure_not_paused(work.session, link.utility)
    work.actor = Actor(utility=link.utility)
    case = LockedCase(work, row)
    consent = Consent(case)
    if link.recipient in consent.former_objectors:
        return case, Consent(case, link.recipient)
    if consent.owner.generation != link.generation:
        raise OwnerLinkInvalid
    return case, consent


def _record(
    case: LockedCase, kind: rules.AnswerKind, *, reason: str = "", document_id: str | None = None
) -> None:
    row, work, consent = case.row, case.work, Consent(case)
    recipient = "" if document_id else consent.owner.contact
    answer = OwnerAnswer(
        case_id=row.id,
        position=len(consent.answers) + 1,
        at=work.now,
        kind=kind,
        recipient=recipient,
        subject=consent.subject,
        firm_name=row.firm.name,
        reason=reason,
        document_id=document_id,
    )
    work.session.add(answer)
    files = [document_id] if document_id else []
    agent = row.firm.name if kind == "confirmed" else ""
    facts = {
        "via": rules.masked(recipient),
        "agent": agent,
        "reason": reason,
        "document_ids": files,
    }
    case.note(f"owner_{kind}", {name: fact for name, fact in facts.items() if fact})
    case.emit(OwnerAnswered, state=kind, document_ids=files)
    if kind == "objected":
        row.utility_news_at = work.now
    work.session.flush()  # objections are read with SQL
    intake.accept_if_ready(work, row)


def _refused(field: str, code: str) -> InvalidRequest:
    return InvalidRequest(errors=[FieldError(field=field, code=code)])
