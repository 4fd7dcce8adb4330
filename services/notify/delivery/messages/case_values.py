"""Template values for notifications about case events."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Protocol

from services.cases.contract.events import (
    appeals,
    decisions,
    deficiencies,
    endings,
    firms_on_case,
    life,
    waiting,
)
from services.cases.contract.events.firms_on_case import FirmChangedOnCase
from services.cases.contract.types.deficiencies import ItemView
from services.chassis import clock
from services.chassis.i18n import Language, last_day, show_date, show_datetime, show_deadline
from services.notify.delivery import links
from services.notify.delivery.messages.catalogue import in_language, word

Words = Mapping[str, str]


class _WithReason(Protocol):
    @property
    def reason(self) -> str: ...


class _WithDueDate(Protocol):
    @property
    def due_at(self) -> datetime: ...


def completion_letter(case_id: str, language: Language) -> Words:
    """Return the sentence that links to a closed case's completion letter."""
    link = links.contractor(f"/saker/{case_id}/ferdigbrev")
    return {"completion_letter": word("completion_letter", language, link=link)}


def closing(event: endings.CaseClosed, language: Language) -> Words:
    """Return the reason for closing and, if the work was completed, the link to its letter."""
    letter = completion_letter(event.case_id, language) if event.completed else {}
    return {"reason": event.reason, "completion_letter": "", **letter}


def reason(event: _WithReason, _: Language) -> Words:
    """Return the reason exactly as its author wrote it."""
    return {"reason": event.reason}


def reopened(event: endings.CaseReopened, language: Language) -> Words:
    """Return the reason for reopening, and whether the case will be decided again."""
    now = "reopened.anew" if event.status == "in_progress" else "reopened.as_before"
    now = "reopened.report_undone" if event.report_undone else now
    sentences = [word("reopened.not_accepted" if event.acceptance_undone else now, language)]
    if event.fee_credited:
        sentences.append(word("reopened.credited", language))
    return {"now": " ".join(sentences), **reason(event, language)}


def due(event: _WithDueDate, language: Language) -> Words:
    """Return the deadline for answering."""
    return {"due": show_deadline(event.due_at, language)}


def deadline(kind: str, due_at: datetime, language: Language) -> str:
    """Return a sentence with one of the applicant's deadlines, in the past tense if it is over."""
    key = kind if due_at > clock.now() else "passed"
    return word(f"request.deadline.{key}", language, day=show_date(last_day(due_at), language))


def orders_handed_over(event: FirmChangedOnCase, language: Language) -> Words:
    """Return the reason for a transfer, and which orders went with the case and who pays."""
    payer = event.former if event.former_pays_orders else event.firm
    orders = word(
        "handover.orders", language, numbers=", ".join(event.open_orders), payer=payer.name
    )
    return {"reason": event.reason, "pending": orders if event.open_orders else ""}


def handover(event: FirmChangedOnCase, language: Language) -> Words:
    """Return `orders_handed_over`, with whatever else the new firm must attend to."""
    pending = [word("handover.water_off", language)] if event.water_off else []
    if event.due_at:
        pending += [word("handover.letter", language), deadline("letter", event.due_at, language)]
    values = orders_handed_over(event, language)
    return {**values, "pending": " ".join([*pending, values["pending"]]).strip()}


def received_and_expected(event: life.CaseReceived, language: Language) -> Words:
    """Return when the case was received and when an answer is expected."""
    received = show_datetime(event.received_at, language)
    if event.expected_by is None:
        return {"received": received, "expected": word("expected.open", language)}
    day = show_date(last_day(event.expected_by), language)
    return {"received": received, "expected": word("expected.by", language, day=day)}


def interim_answer(event: waiting.InterimAnswerGiven, language: Language) -> Words:
    """Return the date on which an answer is expected."""
    sentences = [word("expected.appeal", language)] if event.is_appeal else []
    if event.expected_by is None or event.expected_by <= event.given_at:
        sentences.append(word("expected.open", language))
    else:
        day = show_date(last_day(event.expected_by), language)
        sentences.append(word("expected.interim", language, day=day))
    return {"expected": " ".join(sentences)}


def deficiency_letter(event: deficiencies.InformationRequested, language: Language) -> Words:
    """Return the requested items, one per line, and the deadline for answering."""
    return {"items": _listed(event.items), **due(event, language)}


def extension(event: deficiencies.LetterExtended, language: Language) -> Words:
    """Return the new items, the number of new files and the deadline for answering."""
    lines = [_listed([item for item in event.items if item.number in event.added_items])]
    if event.added_files:
        lines.append(word("new_enclosures", language, number=str(event.added_files)))
    return {"items": "\n".join(lines).strip(), **due(event, language)}


def waived(event: deficiencies.ItemsWaived, language: Language) -> Words:
    """Return the waived items, the reason, and whether anything remains to be answered."""
    left = word(f"after_waiving.{event.status}", language, **due(event, language))
    return {"items": _listed(event.items), "reason": event.reason, "left": left}


def _listed(items: Sequence[ItemView]) -> str:
    return "\n".join(f"{item.number}. {' '.join(item.text.split())}" for item in items)


def supplement(event: deficiencies.SupplementSent, language: Language) -> Words:
    """Return how completely the supplement answers the deficiency letter, and who sent it."""
    answered = "complete" if event.complete else "partial" if event.letter else "free"
    sender = event.sender or event.applicant.name
    return {"completeness": word(f"completeness.{answered}", language), "firm": sender}


def following(event: life.CaseFollowed, language: Language) -> Words:
    """Return the type and number of the follow-up case."""
    kind, number = in_language(event.following_title, language), event.following.number or ""
    return {"completeness": word("completeness.own_case", language, kind=kind, number=number)}


def decision(event: decisions.DecisionEvent, language: Language) -> Words:
    """Return the decision's outcome and the appeal deadline."""
    until = event.appeal_until and show_deadline(event.appeal_until, language)
    approval = event.permit.approval if event.permit else None
    outcome = word(f"outcome.{event.outcome}", language)
    if approval and approval.meaning == "statement":
        outcome = word("outcome_statement", language)
    elif approval and approval.valid_until:
        day = show_date(approval.valid_until, language)
        outcome = word("outcome_until", language, outcome=outcome, day=day)
    return {
        "outcome": outcome,
        "appeal": word("appeal", language, until=until) if until else "",
    }


def correction(event: decisions.DecisionCorrected, language: Language) -> Words:
    """Return the reason for the correction and the appeal deadline."""
    return {"reason": event.reason, "appeal": decision(event, language)["appeal"]}


def appeal(event: appeals.CaseAppealed, language: Language) -> Words:
    """Return who appealed, and a remark if the appeal was late."""
    appellant = word("other_party", language) if event.by_other_party else event.applicant.name
    return {"firm": appellant, "late": word("appeal_late", language) if event.late else ""}


def party_answer(event: firms_on_case.PartyAnswered, language: Language) -> Words:
    """Return the firm's name and whether it accepted or declined."""
    answer = "accepted" if event.accepted else "declined"
    return {"firm": event.party.name, "answer": word(f"party_answer.{answer}", language)}


def new_caseworker(event: life.CaseAssigned, language: Language) -> Words:
    """Return a sentence that says who reassigned the case, and to whom."""
    by, to = event.assigned_by, event.caseworker
    name = by.name if by else ""
    if to is None:
        return {"what": word("case_taken.to_queue", language, by=name)}
    if by and to.person_id == by.person_id:
        return {"what": word("case_taken.over", language, by=name)}
    return {"what": word("case_taken.given", language, by=name, to=to.name)}
