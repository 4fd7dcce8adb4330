"""Cases while time passes. The expected days follow from docs/deadlines.md."""

from __future__ import annotations

from datetime import date, time

import pytest

from services.cases.contract.operations.appeals import WithdrawAppeal
from services.cases.contract.operations.completion import DeliverCompletion
from services.cases.contract.operations.deficiencies import RequestInformation, SupplementCase
from services.cases.contract.operations.endings import ExtendCase, ReportStart, UndoWorkReport
from services.cases.contract.operations.firm_requests import AnswerTimeRequest, RequestMoreTime
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.orders import (
    AcceptOrder,
    ChangeOrder,
    PlaceOrder,
    PostponeOrder,
)
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.sent_letters import AcceptSupplement
from services.cases.contract.operations.staff_cases import ReissueLetter
from services.cases.contract.types.deficiencies import Answer, MissingItem
from services.cases.contract.types.orders import WantedTime
from services.chassis import clock
from services.documents.contract.operations.access_requests import RegisterAccessRequest
from tests.storage.lives.life import DAYS
from tests.storage.lives.other_cases import days
from tests.storage.lives.years import Years

MISSING = [MissingItem(code="clarify", text="Hvor går ledningen?")]


def test_four_years(life):
    others, town, number = life.others, life.town, life.town.number
    paper, repair = others.register(ago=0), others.give_notice()
    permit = others.decide(town.submit("PASL-OLJE", application_kind="registered"))
    years = Years(life, [life.case, paper, repair])
    on_paper = {"case_id": paper.case_id}
    others.call(AssignCase(**on_paper))
    others.call(RequestInformation(**on_paper, missing=MISSING))

    years.run_until(date(2027, 3, 1))  # nothing is posted, and nothing is answered
    assert years.days_of("interim_answer", number) == [date(2027, 2, 4)]
    others.call(ReissueLetter(**on_paper, letter="deficiency"))
    others.call(ReissueLetter(case_id=repair.case_id, letter="advance_notice"))
    life.explain("staff", ExtendCase, until=date(2027, 3, 15))
    years.check()
    others.post()

    years.run_until(date(2027, 4, 12))
    item = others.reload(paper).deficiencies[0].items[0]
    others.receive(SupplementCase, paper, answers=[Answer(item_id=item.item_id, text="Rett fram")])
    others.order_repair(repair.case_id)
    life.approve()
    life.order("a", "tapping", date(2027, 4, 28))
    years.at_work_until = {number: date(2027, 9, 25), paper.number: date(2027, 10, 30)}

    years.run_until(date(2027, 6, 1))
    assert years.days_of("order_unanswered", number) == [date(2027, 4, 27), date(2027, 4, 28)]
    assert years.days_of("order_missed", number) == [date(2027, 4, 28)]
    others.decide(others.call(AcceptSupplement(**on_paper)))
    others.post()
    others.receive(ReportStart, paper)

    years.run_until(date(2031, 1, 8))
    asked, *overdue = years.days_of("work_reminder", number)
    assert date(2027, 8, 26) <= asked <= date(2027, 10, 25)
    assert overdue == years.days_of("work_late", number)
    assert 5 <= len(overdue) <= 7, "twice a year"
    assert [x.year for x in years.days_of("duty_overdue", permit.number, "rapport")] == [
        2028,
        2029,
        2030,
        2031,
    ]
    assert [others.reload(x).due_kind for x in years.cases] == ["work", "work", "compliance"]


def test_late_case_gets_a_date_and_stays_late(life):
    deadline = life.case.expected_by
    life.others.wait(60)
    assert life.town.refusal("staff", ExtendCase(**life.on, until=days(-1), reason="Sykdom")) == {
        "until": "date_in_the_past"
    }
    life.explain("staff", ExtendCase, until=date(2027, 3, 19))
    assert life.case.expected_by == deadline
    life.town.secrets.pop("a")
    assert "Vi regner med å svare innen 19. mars 2027" in life.town.shown(
        f"/saker/{life.town.case_id}", "a"
    )
    assert "senest 19. mars 2027" in life.town.mail_to("post@a.example")[-1]


def test_the_month_before_an_interim_answer_is_the_utilitys_own(life):
    life.do("staff", RequestInformation(**life.on, missing=MISSING))
    life.others.wait(40)
    answer = Answer(item_id=life.case.deficiencies[0].items[0].item_id, text="Rett fram")
    life.do("a", SupplementCase(**life.on, answers=[answer]))
    for wait, count in ((27, 0), (1, 1)):
        life.others.wait(wait, "give_interim_answers")
        mail = [x for x in life.town.mail_to("post@a.example") if "Foreløpig svar" in x]
        assert len(mail) == count
    assert "flere saker" not in mail[0] + life.town.letter(life.town.case_id, "interim")


@pytest.mark.parametrize(
    ("answer", "turn"),
    [
        ("more time", ("firm", "work")),
        ("completed", ("firm", "documentation")),
        ("undone", ("nobody", None)),
    ],
)
def test_overdue_work_is_settled(life, answer, turn):
    life.approve()
    life.do("staff", ReportStart(**life.on, registered={"received_on": days(0)}))
    life.others.wait(200, "chase_work")
    life.others.wait(30, "chase_work")
    assert life.call("a", ListCases()).items[0].tasks == ["work"]
    if answer == "more time":
        asked = life.do("a", RequestMoreTime(**life.on, until=days(300), reason="Tele i bakken"))
        life.do("staff", AnswerTimeRequest(firm_request_id=asked.firm_request_id, grant=True))
    elif answer == "completed":
        life.do("a", DeliverCompletion(**life.on))
    else:
        life.explain("staff", UndoWorkReport)
    sent = life.town.mail_to("post@a.example")
    life.others.wait(299, "chase_work")
    life.reload()
    assert (life.case.waiting_on, life.case.due_kind) == turn
    assert life.town.mail_to("post@a.example") == sent


def test_missed_order_needs_a_new_time(life):
    life.approve()
    life.order("a", "tapping", DAYS[0])
    on = {"order_id": life.case.orders[0].order_id}
    life.others.wait(16, "remind_of_orders")
    life.town.secrets.pop("a")
    page = life.town.shown(f"/saker/{life.town.case_id}", "a")
    assert ("avtalt tid" in page, "Velg ny tid" in page) == (False, True)
    assert "new_time" in life.call("a", ListCases()).items[0].tasks
    assert life.town.refusal("staff", AcceptOrder(**on)) == "ActionNotOpen"
    life.do("a", ChangeOrder(**on, wanted=WantedTime(day=date(2027, 2, 9), from_=time(8))))
    assert life.call("a", ListCases()).items[0].tasks == ["work"]


def test_duties_from_orders_are_tasks(life):
    life.approve()
    life.order("a", "shut_off", DAYS[0])
    life.accept(life.case.orders[0])
    assert "warn_neighbours" in life.call("a", ListCases()).items[0].tasks
    assert "Varsle dem som mister vannet" in life.town.shown(f"/saker/{life.town.case_id}", "a")
    life.end_order(life.case.orders[0], PostponeOrder)
    assert "Velg ny tid" in life.town.shown("/saker", "a")


def test_unanswered_access_request_is_counted_and_reminded_of_once(life):
    asked = {"requester": "Avisa", "subject": "Hele saken", "received_on": clock.today()}
    life.call("staff", RegisterAccessRequest(**asked))
    assert "Innsynskrav 1" in life.town.shown("/i-dag")
    for wait, count in ((2, 0), (1, 1), (9, 1)):
        life.others.wait(wait, "remind_of_access_requests")
        mail = life.town.mail_to("approver@liv.example")
        assert sum("INN-2027-1" in each for each in mail) == count


def test_expired_permit_cannot_be_taken_into_use(life):
    case = life.others.decide(
        life.town.submit("MIDL", planned_start="2027-01-11", planned_end="2027-02-24")
    )
    on = {"case_id": case.case_id}
    life.others.wait(100, "chase_work")
    assert life.town.refusal("a", ReportStart(**on)) == {"started_on": "permit_expired"}
    wanted = WantedTime(day=date(2027, 5, 4), from_=time(8))
    details = {"description": "Rigg", "on_site": "Ada 90000100", "permit": "yes", "fee": "yes"}
    turn_on = PlaceOrder(**on, kind="turn_on", wanted=wanted, details=details)
    assert life.town.refusal("a", turn_on) == {"kind": "permit_expired"}
    life.others.call(ReportStart(**on, started_on=date(2027, 2, 1)), "a")
    life.town.secrets.pop("a")
    assert "Tillatelsen gikk ut 24. februar 2027" in life.town.shown(f"/saker/{case.case_id}", "a")


def test_unbuilt_separator_owes_no_report(life):
    case = life.others.decide(life.town.submit("PASL-FETT"))
    life.others.wait(800, "remind_of_duties")
    assert not [
        x for x in life.town.mail_to("post@a.example") if "rsrapport" in x and "Fristen er ute" in x
    ]
    assert all(each.due_at > clock.now() for each in life.others.reload(case).duties)


@pytest.mark.parametrize("is_settled", [False, True])
def test_waiting_appeal_gets_an_interim_answer(life, is_settled):
    life.approve()
    life.appeal()
    if is_settled:
        life.explain("a", WithdrawAppeal)
        life.do("a", DeliverCompletion(**life.on))
    life.others.wait(31, "give_interim_answers")
    mail = [x for x in life.town.mail_to("post@a.example") if "Foreløpig svar" in x]
    assert ["gjelder klagen" in each for each in mail] == [True] * (not is_settled)
