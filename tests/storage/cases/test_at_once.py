"""Concurrent requests: one succeeds and the other is refused with the current state."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from services.cases.contract.operations.decisions import DecideCase, ProposeDecision
from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.operations.drafts import SubmitCase, WithdrawCase
from services.cases.contract.operations.endings import AcceptNotice
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.order_rules import SetOrderRules
from services.cases.contract.operations.orders import ListOrderDays, PlaceOrder
from services.cases.contract.operations.zones import SetZone
from services.cases.contract.types.deficiencies import Answer
from services.cases.contract.types.orders import Crew, WantedTime
from services.cases.contract.types.zones import ZoneRange
from services.chassis.messages import Actor, Refusal, Request
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import (
    ADMINISTRATOR,
    APPROVER,
    CASEWORKER,
    COLLEAGUE,
    FIRM,
    STRANGER,
)


def _both(driver: Driver, *requested: tuple[Request[Any], Actor]) -> list[str]:
    """Run the requests concurrently and return the sorted results: `ok` or an error code."""
    together = threading.Barrier(len(requested))

    def ask(request: Request[Any], actor: Actor) -> str:
        together.wait()
        try:
            driver.request(request, actor)
        except Refusal as refusal:
            return refusal.code
        return "ok"

    with ThreadPoolExecutor(len(requested)) as pool:
        return sorted(pool.map(lambda pair: ask(*pair), requested))


def test_concurrent_submits_of_one_draft_succeed_once(driver: Driver) -> None:
    case = driver.draft()
    request = SubmitCase(case_id=case.case_id)
    assert _both(driver, (request, FIRM), (request, COLLEAGUE)) == ["ActionNotOpen", "ok"]
    assert len(driver.published("case_received")) == 1


def test_concurrent_submits_get_unique_numbers(driver: Driver) -> None:
    drafts = [driver.draft() for _ in range(6)]
    submits = [(SubmitCase(case_id=draft.case_id), FIRM) for draft in drafts]
    assert _both(driver, *submits) == ["ok"] * 6
    assert len({driver.look(draft).number for draft in drafts}) == 6


def test_only_one_of_two_firms_gets_the_last_window(driver: Driver) -> None:
    zone = SetZone(
        code="nord", name="Nord", ranges=[ZoneRange(kommunenr="4601", gnr_from=1, gnr_to=999)]
    )
    driver.request(zone, ADMINISTRATOR)
    driver.request(SetOrderRules(crews=[Crew(code="1", name="Lag 1", zone="nord")]), ADMINISTRATOR)
    requested = []
    for firm in (FIRM, STRANGER):
        case = driver.assigned("RORM", firm)
        driver.request(AcceptNotice(case_id=case.case_id), CASEWORKER)
        days = driver.request(ListOrderDays(kind="inspection", case_id=case.case_id), firm).items
        wanted = WantedTime(day=days[0].day, from_=days[0].windows[0].from_)
        requested.append((PlaceOrder(case_id=case.case_id, kind="inspection", wanted=wanted), firm))
    assert _both(driver, *requested) == ["WindowTaken", "ok"]


def test_concurrent_answers_to_one_item_succeed_once(driver: Driver) -> None:
    case = driver.asked("Mangler kart", "Mangler mål")
    item = case.deficiencies[0].items[0].item_id
    answers = [
        SupplementCase(case_id=case.case_id, answers=[Answer(item_id=item, text=text, again=False)])
        for text in ("Den ene", "Den andre")
    ]
    ended = _both(driver, (answers[0], FIRM), (answers[1], COLLEAGUE))
    assert ended == ["AlreadyAnswered", "ok"]


def test_a_decision_and_a_withdrawal_do_not_both_happen(driver: Driver) -> None:
    case = driver.submitted()
    driver.request(AssignCase(case_id=case.case_id), CASEWORKER)
    propose = ProposeDecision(case_id=case.case_id, outcome="approved", text="Greit")
    driver.request(propose, CASEWORKER)
    ended = _both(
        driver,
        (DecideCase(case_id=case.case_id), APPROVER),
        (WithdrawCase(case_id=case.case_id), FIRM),
    )
    assert ended == ["ActionNotOpen", "ok"]
    published = [event["told"] for event in driver.published()]
    assert ("decision_recorded.v1" in published) != ("case_withdrawn.v1" in published)
