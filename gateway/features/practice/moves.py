"""The case actions, with sample text, that create a training sandbox's sample cases."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from services.cases.contract.operations.completion import (
    ApproveDocumentation,
    DeliverCompletion,
    DeliverFinalDocumentation,
    DeliverItem,
    ReturnDocumentation,
)
from services.cases.contract.operations.decisions import DecideCase, ProposeDecision
from services.cases.contract.operations.deficiencies import RequestInformation, SupplementCase
from services.cases.contract.operations.drafts import SubmitCase, WithdrawCase
from services.cases.contract.operations.endings import AcceptNotice, ReportStart
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.orders import PlaceOrder
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.completion import ReturnedItem
from services.cases.contract.types.deficiencies import Answer, MissingItem
from services.cases.contract.types.orders import OrderDetails, WantedTime
from services.chassis import clock
from services.chassis.messages import Request
from services.chassis.norway import add_working_days

By = Literal["firm", "staff", "colleague"]
"""The fictional user who performs an action. `firm` is the case's own firm."""
ORDERED_FOR = 5
"""Working days ahead for a sample order, which exceeds every lead time."""


@dataclass(frozen=True)
class Move:
    """A seeding action: the user who performs it and a function that builds its request."""

    by: By
    request: Callable[[CaseView], Request[Any]]


def _propose(case: CaseView) -> ProposeDecision:
    words = "Uttaket er vurdert etter reglene for vannposter, og kan godkjennes."
    return ProposeDecision(case_id=case.case_id, outcome="approved", text=words)


def _refuse(case: CaseView) -> ProposeDecision:
    words = "Vannpostene kan ikke brukes til vanning av private hager."
    return ProposeDecision(case_id=case.case_id, outcome="refused", text=words)


def _request_information(case: CaseView) -> RequestInformation:
    where = MissingItem(
        code="clarify", reason="incomplete", text="Hvor i bygget skal måleren sitte?"
    )
    return RequestInformation(case_id=case.case_id, missing=[where])


def _answer(case: CaseView) -> SupplementCase:
    requested = case.deficiencies[-1].items
    words = "I teknisk rom, rett innenfor ytterveggen."
    answers = [Answer(item_id=item.item_id, text=words) for item in requested]
    return SupplementCase(case_id=case.case_id, answers=answers)


def _order(case: CaseView) -> PlaceOrder:
    day = add_working_days(clock.today(), ORDERED_FOR)
    details = OrderDetails(description="Plombering av ny måler.", on_site="Mons, 42 00 00 00")
    return PlaceOrder(
        case_id=case.case_id, kind="meter", wanted=WantedTime(day=day), details=details
    )


def _document(case: CaseView) -> DeliverItem:
    item = case.checklist.owed[0].item
    return DeliverItem(case_id=case.case_id, item=item, text="Måler 4711, stand 0, plombert.")


def _return(case: CaseView) -> ReturnDocumentation:
    items = [item.item for item in case.checklist.items if item.status == "delivered"]
    why = "Vi trenger et bilde der nummeret på måleren kan leses."
    returned = [ReturnedItem(item=item, reason=why) for item in items]
    return ReturnDocumentation(case_id=case.case_id, returned=returned)


MOVES: Mapping[str, Move] = {
    "submit": Move("firm", lambda case: SubmitCase(case_id=case.case_id)),
    "withdraw": Move("firm", lambda case: WithdrawCase(case_id=case.case_id)),
    "take": Move("colleague", lambda case: AssignCase(case_id=case.case_id)),
    "ask": Move("colleague", _request_information),
    "answer": Move("firm", _answer),
    "accept": Move("colleague", lambda case: AcceptNotice(case_id=case.case_id)),
    "propose": Move("colleague", _propose),
    "refuse": Move("colleague", _refuse),
    "decide": Move("staff", lambda case: DecideCase(case_id=case.case_id)),
    "order": Move("firm", _order),
    "start": Move("firm", lambda case: ReportStart(case_id=case.case_id)),
    "complete": Move("firm", lambda case: DeliverCompletion(case_id=case.case_id)),
    "document": Move("firm", _document),
    "deliver": Move("firm", lambda case: DeliverFinalDocumentation(case_id=case.case_id)),
    "return": Move("colleague", _return),
    "approve": Move("colleague", lambda case: ApproveDocumentation(case_id=case.case_id)),
}
"""The seeding actions, by their names in `cases.yaml`."""
