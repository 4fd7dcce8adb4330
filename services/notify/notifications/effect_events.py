"""Notification rules for what changes a permit. Every firm on the case is notified."""

from __future__ import annotations

from typing import Any

from services.cases.contract.events.appeals import AppealHandled
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.decisions import (
    DecisionCorrected,
    DecisionRecorded,
    ReversalHandled,
)
from services.cases.contract.events.effects import CaseAffected
from services.cases.contract.events.endings import CaseReopened
from services.chassis.i18n import Language, show_date
from services.notify.delivery import capacities
from services.notify.delivery.messages import case_values
from services.notify.delivery.messages.case_values import Words
from services.notify.delivery.messages.catalogue import in_language, word
from services.notify.notifications.case_events import Notification, Recipients, firm
from services.notify.notifications.order_events import zone


def other_firms(event: CaseEvent) -> Recipients:
    return [*map(capacities.firm, event.parties)]


def _effects(event: CaseAffected, language: Language) -> Words:
    """Return what has changed. A hold, and then new drawings, matter most."""
    first = min(event.news, key=lambda each: (each != "held", each != "drawings"))
    holds = [
        word(
            f"effect.{x.state}",
            language,
            kind=in_language(x.type_title, language),
            number=x.case.number,
        )
        for x in event.effects
        if "held" in event.news and x.holds_work and x.case and x.type_title
    ]
    details = [*(word(f"effect.details.{each}", language) for each in event.news), *holds]
    return {"title": word(f"effect.title.{first}", language), "details": "\n\n".join(details)}


def _for_zone(event: CaseAffected, language: Language) -> Words:
    is_held = any(each.holds_work for each in event.effects)
    details = word("effect.zone.held" if is_held else "effect.zone.other", language)
    return {**_effects(event, language), "details": details}


def _reversal(event: ReversalHandled | AppealHandled, language: Language) -> Words:
    step, day = "reversed", None
    if isinstance(event, ReversalHandled):
        step, day = event.step, event.respond_by
    return {
        "title": word(f"reversal.title.{step}", language),
        "details": word(f"reversal.details.{step}", language, day=day and show_date(day, language)),
        "reason": event.reason,
    }


def _concerns_zone(event: CaseAffected) -> bool:
    """The zone gets the cancellation of each order when the permit ends."""
    return bool(event.zone_code and {"held", "released", "drawings"} & {*event.news})


EFFECT_NOTIFICATIONS: tuple[Notification[Any], ...] = (
    *(
        Notification(CaseAffected, "case_affected", to, _effects, when=lambda x: bool(x.news))
        for to in (firm, other_firms)
    ),
    Notification(CaseAffected, "case_affected", zone, _for_zone, when=_concerns_zone),
    *(
        Notification(ReversalHandled, "reversal_handled", to, _reversal)
        for to in (firm, other_firms)
    ),
    Notification(
        AppealHandled,
        "reversal_handled",
        other_firms,
        _reversal,
        when=lambda event: event.step == "overturned" and event.status != "closed",
    ),
    Notification(
        DecisionCorrected,
        "decision_corrected",
        other_firms,
        lambda event, _language: {"reason": event.reason, "appeal": ""},
    ),
    Notification(
        CaseReopened,
        "case_reopened",
        other_firms,
        lambda event, language: case_values.reopened(
            event.model_copy(update={"fee_credited": False}), language
        ),
        when=lambda event: event.acceptance_undone,
    ),
    Notification(
        DecisionRecorded,
        "decision_recorded",
        other_firms,
        lambda event, language: {**case_values.decision(event, language), "appeal": ""},
    ),
)
