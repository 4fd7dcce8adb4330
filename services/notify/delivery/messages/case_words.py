"""What the messages about a case say of what happened to it."""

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
from services.cases.contract.types.deficiencies import ItemView
from services.chassis.i18n import Language, last_day, show_date, show_datetime, show_deadline
from services.notify.delivery.messages.catalogue import in_language, word

Words = Mapping[str, str]


class _WithReason(Protocol):
    @property
    def reason(self) -> str: ...


class _WithDueDate(Protocol):
    @property
    def due_at(self) -> datetime: ...


def reason(event: _WithReason, _: Language) -> Words:
    """Why, in the words of whoever did it."""
    return {"reason": event.reason}


def reopened(event: endings.CaseReopened, language: Language) -> Words:
    """Why, and whether it is decided anew."""
    now = "reopened.anew" if event.status == "in_progress" else "reopened.as_before"
    return {"now": word(now, language), **reason(event, language)}


def due(event: _WithDueDate, language: Language) -> Words:
    """The last day to answer."""
    return {"due": show_deadline(event.due_at, language)}


def received_and_expected(event: life.CaseReceived, language: Language) -> Words:
    """When it came, and when an answer is to be expected."""
    received = show_datetime(event.received_at, language)
    if event.expected_by is None:
        return {"received": received, "expected": word("expected.open", language)}
    day = show_date(last_day(event.expected_by), language)
    return {"received": received, "expected": word("expected.by", language, day=day)}


def interim_answer(event: waiting.InterimAnswerGiven, language: Language) -> Words:
    """When an answer is to be expected."""
    if event.expected_by is None:
        return {"expected": word("expected.open", language)}
    day = show_date(last_day(event.expected_by), language)
    return {"expected": word("expected.interim", language, day=day)}


def deficiency_letter(event: deficiencies.InformationRequested, language: Language) -> Words:
    """Each item on a line of its own, and the last day to answer."""
    return {"items": _listed(event.items), **due(event, language)}


def waived(event: deficiencies.ItemsWaived, language: Language) -> Words:
    """What is not needed any more, why, and whether there is something left to answer."""
    left = word(f"after_waiving.{event.status}", language, **due(event, language))
    return {"items": _listed(event.items), "reason": event.reason, "left": left}


def _listed(items: Sequence[ItemView]) -> str:
    return "\n".join(f"{item.number}. {' '.join(item.text.split())}" for item in items)


def supplement(event: deficiencies.SupplementSent, language: Language) -> Words:
    """How much of the letter is answered."""
    answered = "complete" if event.complete else "partial" if event.letter else "free"
    return {"completeness": word(f"completeness.{answered}", language)}


def following(event: life.CaseFollowed, language: Language) -> Words:
    """What kind of case it came as."""
    kind, number = in_language(event.following_title, language), event.following.number or ""
    return {"completeness": word("completeness.own_case", language, kind=kind, number=number)}


def decision(event: decisions.DecisionEvent, language: Language) -> Words:
    """The outcome, and until when it can be appealed."""
    until = event.appeal_until and show_deadline(event.appeal_until, language)
    return {
        "outcome": word(f"outcome.{event.outcome}", language),
        "appeal": word("appeal", language, until=until) if until else "",
    }


def correction(event: decisions.DecisionCorrected, language: Language) -> Words:
    """What was mended, and until when the decision can be appealed."""
    return {"reason": event.reason, "appeal": decision(event, language)["appeal"]}


def appeal(event: appeals.CaseAppealed, language: Language) -> Words:
    """Whether it came too late."""
    return {"late": word("appeal_late", language) if event.late else ""}


def party_answer(event: firms_on_case.PartyAnswered, language: Language) -> Words:
    """Which firm said yes or no."""
    answer = "accepted" if event.accepted else "declined"
    return {"firm": event.party.name, "answer": word(f"party_answer.{answer}", language)}


def new_caseworker(event: life.CaseAssigned, language: Language) -> Words:
    """Who has the case now, and by whose hand."""
    by, to = event.assigned_by, event.caseworker
    name = by.name if by else ""
    if to is None:
        return {"what": word("case_taken.to_queue", language, by=name)}
    if by and to.person_id == by.person_id:
        return {"what": word("case_taken.over", language, by=name)}
    return {"what": word("case_taken.given", language, by=name, to=to.name)}
