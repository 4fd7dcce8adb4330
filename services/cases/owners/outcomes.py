"""The outcome of a case for its owner, and the steps that the owner is notified of."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.contract.events.appeals import AppealHandled
from services.cases.contract.events.decisions import ReversalHandled
from services.cases.contract.events.effects import CaseAffected
from services.cases.contract.events.endings import CaseClosed, CaseClosedUnanswered, CaseReopened
from services.cases.contract.events.life import CaseWithdrawn
from services.cases.contract.events.waiting import CaseLapsed
from services.cases.contract.types.owners import OWNER_LETTERS, OwnerNews, OwnerOutcome
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.transitions.base import APPROVED, BUILDING
from services.cases.model import Case
from services.cases.repair_orders.order import terms_of
from services.chassis.messages import Event
from services.documents.contract.events import LetterIssued

WITH_LETTER = ("approved", "accepted", "refused", "statement", "completed")


_DECIDED: dict[str, OwnerOutcome] = {
    "refused": "refused",
    "dismissed": "refused",
    "statement": "statement",
}
_AFTER_APPEAL: dict[str, OwnerNews] = {
    "upheld": "upheld",
    "rejected": "upheld",
    "overturned": "set_aside",
}
_AFTER_REVERSAL: dict[str, OwnerNews] = {
    "announced": "may_be_reversed",
    "dropped": "not_reversed",
    "reversed": "set_aside",
}
_AFTER_EFFECT: dict[str, OwnerNews] = {
    "replaced": "closed",
    "ended": "closed",
    "restored": "reopened",
    "released": "released",
}


def outcome_of(row: Case) -> OwnerOutcome:
    status = row.work_status
    if row.is_ex_officio:
        return _of_order(row)
    if status in ("withdrawn", "lapsed"):
        return "withdrawn" if status == "withdrawn" else "lapsed"
    has_ended = row.stage in ("replaced", "ended")
    if has_ended or (status == "closed" and row.completed_on):
        return "closed" if has_ended else "completed"
    if row.decision:
        granted: OwnerOutcome = "statement" if row.meaning == "statement" else "approved"
        return _DECIDED.get(row.decision.outcome, granted)
    if status in ("draft", *BEING_HANDLED):
        return "handling"
    is_noted = status == "closed" and row.lifecycle == "notice" and row.stage != "not_accepted"
    is_noted = is_noted and row.meaning != "statement"
    return "accepted" if is_noted or status in (*APPROVED, *BUILDING) else "closed"


def _of_order(row: Case) -> OwnerOutcome:
    if row.work_status == "closed":
        done: OwnerOutcome = "fulfilled" if row.decision else "repaired"
        return done if terms_of(row).notices else "revoked"
    return "overdue" if row.stage == "overdue" else "ordered" if row.decision else "advance_notice"


def news_in(event: Event, case: GuardedCase) -> OwnerNews | None:
    """Return what the owner must learn after an event. An outcome with a letter waits for it."""
    row, outcome = case.row, outcome_of(case.row)
    news: OwnerNews | None = None
    match event:
        case LetterIssued(letter="decision") if row.decision and row.decision.corrected:
            news = "corrected"
        case LetterIssued() if event.letter in OWNER_LETTERS and outcome != "handling":
            news = None if (event.letter, outcome) == ("acceptance", "completed") else outcome
        case CaseClosed() if row.is_ex_officio or (outcome == "accepted" and not case.work_terms):
            news = outcome  # closing accepts a notice that no work follows
        case CaseClosed(completed=False):
            news = "closed"
        case CaseWithdrawn() | CaseLapsed() | CaseClosedUnanswered():
            news = outcome
        case CaseReopened(report_undone=False):
            news = "resumed" if row.is_ex_officio and row.decision else "reopened"
        case AppealHandled():
            news = _AFTER_APPEAL.get(event.step)
        case ReversalHandled():
            news = _AFTER_REVERSAL.get(event.step)
        case CaseAffected() if "held" in event.news and row.effects.refusal:
            news = "held"
        case CaseAffected():
            news = next((_AFTER_EFFECT[x] for x in event.news if x in _AFTER_EFFECT), None)
    return news
