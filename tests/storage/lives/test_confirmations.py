"""A confirmation holds for one question about the same facts, in the API and on the pages."""

from __future__ import annotations

import re
from datetime import time

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations import orders
from services.cases.contract.operations.decisions import ProposeDecision
from services.cases.contract.operations.deficiencies import RequestInformation
from services.cases.contract.operations.dialogue import SendMessage, SettleQuestion
from services.cases.contract.operations.endings import CloseCase, ExtendCase
from services.cases.contract.operations.meters import ReportMeterWork
from services.cases.contract.operations.staff_cases import IssueRepairOrder
from services.cases.contract.types.orders import WantedTime
from services.documents.contract.operations import ShieldDocument
from tests.storage.lives.life import DAYS
from tests.storage.lives.other_cases import days


def shut_off(life, day=DAYS[0]):
    if life.case.decision is None:
        life.approve()
    life.order("a", "shut_off", day)
    pair = [each for each in life.case.orders if each.window.day == day]
    return {each.kind: each.order_id for each in pair}


def water_left_off(life, day=DAYS[0]):
    ids = shut_off(life, day)
    life.do("staff", orders.AcceptOrder(order_id=ids["shut_off"]))
    life.do("staff", orders.CompleteOrder(order_id=ids["shut_off"]))
    return ids["turn_on"]


# Each yields a request that raises its question, and then one that raises it about other facts.


def question_open(life):
    for _ in range(2):
        life.do("a", SendMessage(**life.on, kind="question", text="Når?"))
        yield ProposeDecision(**life.on, outcome="approved", text="Godkjent")
        life.do("staff", SettleQuestion(**life.on))
        life.town.portal.set_clock(life.case.updated_at.replace(minute=59))


def far_ahead(life):
    for count in (300, 400):
        yield ExtendCase(**life.on, until=days(count), reason="Måling")


def short_notice(life):
    for count in (1, 2):
        missing = [{"code": "other", "text": "Hvor dypt?"}]
        yield RequestInformation(**life.on, missing=missing, due_on=days(count))


def somebody_comes(life):
    for day in DAYS[:2]:
        shut_off(life, day)
        yield CloseCase(**life.on)


def odd_time(life):
    order_id = shut_off(life)["shut_off"]
    for hour in (2, 3):
        yield orders.MoveOrder(
            order_id=order_id, wanted=WantedTime(day=DAYS[0], from_=time(hour), to=time(hour + 1))
        )


def longer_outage(life):
    order_id = water_left_off(life)
    for day in DAYS[1:]:
        yield orders.MoveOrder(order_id=order_id, wanted=WantedTime(day=day, from_=time(12)))


def before_window(life):
    order_id = shut_off(life)["shut_off"]
    for day in DAYS[1:]:
        wanted = WantedTime(day=day, from_=time(8))
        life.do("staff", orders.MoveOrder(order_id=order_id, wanted=wanted))
        yield orders.CompleteOrder(order_id=order_id)


def meter_date_early(life):
    life.others.swap_meter()
    for count in (-120, -130):
        yield ReportMeterWork(case_id=next(iter(life.others.swaps)), done_on=days(count))


def owner_may_comment(life):
    for count in (21, 28):
        case = life.others.give_notice(respond_by=days(count))
        terms = {"text": "Tett røret", "legal_basis": "Vilkårene", "repair_by": days(60)}
        yield IssueRepairOrder(case_id=case.case_id, **terms)


def sent_to_firm(life):
    life.approve()
    for letter in [each for each in life.entries if each.direction == "outgoing"][-2:]:
        terms = {"basis": "PERSONLIGE_FORHOLD", "reason": "Helse", "scope": "party"}
        yield ShieldDocument(document_id=letter.document_id, **terms)


QUESTIONS = [
    *(question_open, far_ahead, short_notice, somebody_comes, odd_time, longer_outage),
    *(before_window, meter_date_early, owner_may_comment, sent_to_firm),
]


def send(life, request, confirmed):
    who = "approver" if isinstance(request, IssueRepairOrder) else "staff"
    life.call(who, request.model_copy(update={"confirmed": [*confirmed]}))


def asked(life, request, confirmed):
    with pytest.raises(RemoteRefusal) as refusal:
        send(life, request, confirmed)
    return {each.code: each.facts["question"] for each in refusal.value.errors}


@pytest.mark.parametrize("question", QUESTIONS)
def test_a_confirmation_holds_for_that_question_about_those_facts(life, question):
    requests, code = question(life), question.__name__
    request = next(requests)
    first = asked(life, request, [])
    others = [value for each, value in first.items() if each != code]
    assert asked(life, request, others).keys() == {code}
    assert code in asked(life, request.model_copy(update={"sure": True}), [])

    request = next(requests)
    second = asked(life, request, first.values())
    assert code in second
    send(life, request, [*first.values(), *second.values()])


def test_closing_asks_about_water_that_was_shut_off_while_the_page_was_open(life):
    ids, path = shut_off(life), f"/saker/{life.case.case_id}/avslutt"

    def close(page=None):
        ticked = re.search(r'name="confirmed"\s+value="(.*?)"', page.text)[1] if page else ""
        return life.town.post(path, {"confirmed": ticked})

    page = close()
    life.do("staff", orders.AcceptOrder(order_id=ids["shut_off"]))
    life.do("staff", orders.CompleteOrder(order_id=ids["shut_off"]))
    life.do("staff", orders.RejectOrder(order_id=ids["turn_on"], reason="Frost", sure=True))
    page = close(page)
    assert "Vannet er stengt, og er ikke satt på igjen" in page.text
    close(page)
    assert life.others.reload(life.case).status == "closed"


@pytest.mark.parametrize(
    ("who", "action", "status"), [("staff", "reject", "rejected"), ("a", "cancel", "cancelled")]
)
def test_an_order_page_asks_before_the_water_is_left_off(life, who, action, status):
    order_id = water_left_off(life)
    path, form = f"/bestillinger/{order_id}/{action}", {"reason": "Eieren setter det på"}
    page = life.town.post(path, form, who=who)
    ticked = re.search(r'name="confirmed"\s+value="(.*?)"', page.text)[1]
    life.town.post(path, form | {"confirmed": ticked}, who=who)
    assert life.call("staff", orders.GetOrder(order_id=order_id)).status == status
