"""Mapping from case events to the data of the letters that they trigger."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime
from typing import Any

from services.cases.contract.events.appeals import AppealPrepared
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.completion import CompletionLetterOrdered, NoticeAccepted
from services.cases.contract.events.decisions import (
    DecisionCorrected,
    DecisionEvent,
    DecisionRecorded,
    StatementGiven,
)
from services.cases.contract.events.deficiencies import (
    InformationRequested,
    LetterEvent,
    LetterExtended,
)
from services.cases.contract.events.endings import CaseClosedUnanswered
from services.cases.contract.events.life import ReceiptEvent
from services.cases.contract.events.owners import RepairLetterOrdered
from services.cases.contract.events.waiting import InterimAnswerGiven
from services.documents.letters.content import (
    AcceptanceContent,
    AdvanceNoticeContent,
    AppealContent,
    ClosingContent,
    CompletionContent,
    DecisionContent,
    DeficiencyContent,
    InterimContent,
    LetterContent,
    MissingPoint,
    ReceiptContent,
    RepairOrderContent,
    StatementContent,
)

Contact = dict[str, Any] | None
"""The contact details of the zone handling the case."""


def letter_of(
    event: CaseEvent, published_at: datetime, contact: Contact, files: Mapping[str, int]
) -> LetterContent:
    """Build the letter data for an event in `EVENTS`.

    `files` maps document ids to journal numbers.
    """
    if isinstance(event, LetterEvent):
        return _deficiency(event, published_at, contact, files)
    return _LETTERS[type(event)](event, published_at, contact)


def receipt_of(event: ReceiptEvent, contact: Contact, written_at: datetime) -> ReceiptContent:
    """Build a receipt's data: a summary of the submission and the expected reply date."""
    return ReceiptContent(
        **_common_facts(event, written_at, contact),
        received_at=event.received_at,
        is_appeal=event.is_appeal,
        approval=event.approval,
        expected_by=event.expected_by,
        summary=event.summary,
        translations=event.translations,
        client=event.client,
    )


def _common_facts(event: CaseEvent, dated: datetime, contact: Contact) -> dict[str, Any]:
    """Return the fields shared by all case letters, including the zone's contact details."""
    return {
        "dated": dated,
        "number": event.number or "",
        "type_title": event.type_title,
        "title": event.title,
        "place": "; ".join(event.properties) or event.place,
        "firm": event.firm.model_copy(update={"name": event.applicant.name}),
        "addressee": event.addressee,
        "own_reference": "" if event.has_withheld else event.own_reference,  # it may name a person
        "attention": event.contact.name if event.contact else "",
        "handled_by": event.caseworker.name if event.caseworker else "",
        "contact": contact,
    }


def _deficiency(
    event: LetterEvent, published_at: datetime, contact: Contact, files: Mapping[str, int]
) -> LetterContent:
    """Build a deficiency letter that lists the open items, dated at the time of the request.

    Adding an item later publishes a new event, so the letter is reissued.
    """
    return DeficiencyContent(
        **_common_facts(event, published_at, contact),
        letter=event.letter,
        severity=event.severity,
        due_at=event.due_at,
        enclosures=event.enclosures,
        added_items=event.added_items if isinstance(event, LetterExtended) else None,
        items=[
            MissingPoint(
                number=item.number,
                code=item.code,
                text=item.text,
                about=event.about.get(item.item_id, {}),
                file_number=files.get(item.target),
                marked_page=item.mark.page if item.mark else None,
            )
            for item in event.items
            if item.state == "open"
        ],
    )


def _decision(event: DecisionEvent, _published_at: datetime, contact: Contact) -> LetterContent:
    earlier = event.earlier_decided_at if isinstance(event, DecisionRecorded) else None
    return DecisionContent(
        earlier_decided_at=earlier,
        replaces=earlier is not None,
        **_common_facts(event, event.decided_at, contact),
        signed_by=event.decided_by.name,
        outcome=event.outcome,
        conditions=event.conditions,
        text=event.text,
        legal_basis=event.legal_basis,
        appeal_until=event.appeal_until,
        appeal_weeks=event.appeal_weeks,
        client=event.client,
        appeal_body=event.appeal_body,
        permit=event.permit,
        fee=event.fee,
    )


def _correction(
    event: DecisionCorrected, _published_at: datetime, contact: Contact
) -> LetterContent:
    """Build a replacement decision letter, with the date and author of the correction."""
    decision = _decision(event, event.decided_at, contact)
    return decision.model_copy(
        update={
            "dated": event.corrected_at,
            "signed_by": event.corrected_by.name,
            "corrected": event.reason,
            "decided_at": event.decided_at,
            "appeal_anew": event.appeal_anew,
            "replaces": True,
        }
    )


def _appeal(event: AppealPrepared, _published_at: datetime, contact: Contact) -> LetterContent:
    return AppealContent(
        **_common_facts(event, event.prepared_at, contact),
        signed_by=event.prepared_by.name,
        language=event.language,
        replaces=event.again,
        appellant=event.appellant,
        **event.model_dump(include={"body", "letter", "view", "text", "received_at", "decided_at"}),
    )


def _acceptance(event: NoticeAccepted, published_at: datetime, contact: Contact) -> LetterContent:
    facts = _common_facts(event, published_at, contact)
    if event.rule:  # a caseworker named by routing has not seen the notice
        facts["handled_by"] = ""
    return AcceptanceContent(
        **facts,
        signed_by=event.accepted_by.name if event.accepted_by else "",
        permit=event.permit,
        remark=event.reason,
        rule=event.rule,
        completed_on=event.completed_on,
        duties=event.duties,
        replaces=True,  # the letter of an acceptance that was undone
        client=event.client,
    )


def _statement(event: StatementGiven, _published_at: datetime, contact: Contact) -> LetterContent:
    return StatementContent(
        **_common_facts(event, event.given_at, contact),
        signed_by=event.given_by.name,
        answers=event.answers,
        conditions=event.conditions,
        text=event.text,
        client=event.client,
    )


def _interim(event: InterimAnswerGiven, _published_at: datetime, contact: Contact) -> LetterContent:
    return InterimContent(
        **_common_facts(event, event.given_at, contact),
        received_at=event.received_at,
        is_appeal=event.is_appeal,
        expected_by=event.expected_by,
    )


def _closing(
    event: CaseClosedUnanswered, _published_at: datetime, contact: Contact
) -> LetterContent:
    return ClosingContent(
        **_common_facts(event, event.closed_at, contact),
        asked_at=event.asked_at,
        due_at=event.due_at,
        reason=event.reason,
    )


def _completion(
    event: CompletionLetterOrdered, published_at: datetime, contact: Contact
) -> LetterContent:
    """Build a completion letter, which replaces that of an earlier closing."""
    facts = _common_facts(event, published_at, contact)
    if not event.summary.closed_by:  # a caseworker named by routing has not seen the notice
        facts["handled_by"] = ""
    return CompletionContent(
        **facts,
        client=event.client,
        summary=event.summary,
        answers=event.answers,
        effects=event.effects,
        deviations=event.deviations,
        remark=event.remark,
        replaces=True,
    )


def _repair(event: RepairLetterOrdered, published_at: datetime, contact: Contact) -> LetterContent:
    repair = event.repair
    facts = _common_facts(event, published_at, contact) | {"signed_by": event.decided_by.name}
    if repair.repair_by is None:
        return AdvanceNoticeContent(**facts, text=event.description, due_on=repair.respond_by)
    return RepairOrderContent(
        **facts,
        **repair.model_dump(include={"text", "legal_basis", "appeal_until"}),
        due_on=repair.repair_by,
        appeal_weeks=event.appeal_weeks,
        appeal_body=event.appeal_body,
        replaces=True,
    )


_LETTERS: dict[type[CaseEvent], Callable[[Any, datetime, Contact], LetterContent]] = {
    DecisionRecorded: _decision,
    DecisionCorrected: _correction,
    AppealPrepared: _appeal,
    RepairLetterOrdered: _repair,
    NoticeAccepted: _acceptance,
    StatementGiven: _statement,
    InterimAnswerGiven: _interim,
    CaseClosedUnanswered: _closing,
    CompletionLetterOrdered: _completion,
}
_EVENTS: tuple[type[CaseEvent], ...] = (InformationRequested, LetterExtended, *_LETTERS)
EVENTS = {event.type_name(): event for event in _EVENTS}
"""The case events that trigger a letter, keyed by event type name."""
