"""What is written on a case is published for the journal, as it happens and after an upgrade."""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import select

from services.cases.case.locked import LockedCase
from services.cases.case.records import RECORDED_ACTIONS
from services.cases.contract.operations.appeals import AppealDecision, RejectAppeal
from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.duties import AnswerDuty
from services.cases.contract.operations.endings import AcceptNotice
from services.cases.contract.operations.sent_letters import SetAnswerDate
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import Answer
from services.cases.model import CaseHistory, JournalBacklog, PreviousFirm
from services.chassis.db.transaction import begin
from tests.storage.cases.driver import Driver
from tests.storage.cases.meter_forms import swap
from tests.storage.cases.ordering import MONDAY
from tests.storage.cases.people import APPROVER, CASEWORKER, FIRM, SYSTEM


def published(driver: Driver) -> list[dict[str, Any]]:
    return [event["record"] for event in driver.published() if event.get("record")]


def steps_without_record(driver: Driver) -> list[str]:
    """Return the actions of people on received cases that should have a record and have none."""
    sources = {(e["case_id"], e["record"]["source"]) for e in driver.published() if e.get("record")}
    received = {event["case_id"] for event in driver.published("case_received")}
    with begin(SYSTEM) as work:
        return [
            step.action
            for step in work.session.scalars(select(CaseHistory))
            if step.action in RECORDED_ACTIONS - {"accept_notice"}
            and step.case_id in received
            and step.by_audience != "system"
            and (step.case_id, f"step:{step.sequence}") not in sources
        ]


def restated(driver: Driver, case: CaseView) -> list[dict[str, Any]]:
    with begin(SYSTEM) as work:
        work.session.add(JournalBacklog(case_id=case.case_id))
    assert [driver.run_task("restate_journals") for _ in range(2)] == [1, 0]
    return list(driver.published("journal_restated")[-1]["records"])


def answer(driver: Driver, case: CaseView, position: int, text: str) -> None:
    item = case.deficiencies[-1].items[position]
    answers = [Answer(item_id=item.item_id, text=text)]
    driver.request(SupplementCase(case_id=case.case_id, answers=answers), FIRM)


def test_answers_messages_and_outcome_are_published_and_restated_alike(driver: Driver) -> None:
    case = driver.asked("Hvor dypt?")
    answer(driver, case, 0, "1,8 m")
    driver.request(SendMessage(case_id=case.case_id, text="Vi godtar PE 32 her"), CASEWORKER)
    driver.request(
        SendMessage(case_id=case.case_id, text="Internt", kind="internal_note"), CASEWORKER
    )
    driver.request(WithdrawCase(case_id=case.case_id, reason="Kunden trakk seg"), FIRM)

    live = published(driver)
    assert [(each["subject"], each["incoming"], each["text"]) for each in live] == [
        ("answer", True, ""),
        ("message", False, "Vi godtar PE 32 her"),
        ("withdraw", True, "Kunden trakk seg"),
    ]
    [(question, reply)] = live[0]["rows"]
    assert (question["nb"], reply["nb"]) == ("1. Hvor dypt?", "1,8 m")

    application, *later = restated(driver, case)
    assert later == live
    [received] = driver.published("case_received")
    assert [[label, value["nb"]] for label, value in application["rows"]] == received["summary"]


def test_a_replaced_answer_is_not_attributed_to_the_earlier_submission(driver: Driver) -> None:
    case = driver.asked("Hvor dypt?", "Hvilket materiale?")
    answer(driver, case, 0, "1,5 m")
    answer(driver, case, 0, "1,8 m")
    _, first, second = restated(driver, case)
    assert (first["rows"], second["rows"][0][1]["nb"]) == ([], "1,8 m")


def test_an_appeal_and_its_outcome_have_their_texts(driver: Driver) -> None:
    case = driver.decided()
    driver.request(AppealDecision(case_id=case.case_id, text="Ledningen ligger dypt nok."), FIRM)
    driver.request(RejectAppeal(case_id=case.case_id, reason="Ikke klagerett"), APPROVER)
    texts = [(each["subject"], each["text"]) for each in published(driver)]
    assert texts == [("appeal", "Ledningen ligger dypt nok."), ("reject_appeal", "Ikke klagerett")]
    assert restated(driver, case)[1:] == published(driver)


def test_what_a_previous_firm_sent_is_restated_in_its_name(driver: Driver) -> None:
    case = driver.submitted()
    earlier = case.model_copy(update={"firm": case.firm.model_copy(update={"name": "Forrige AS"})})
    with begin(SYSTEM) as work:
        given = {"case_id": case.case_id, "utility": SYSTEM.utility, "until": work.now}
        work.session.add(PreviousFirm(**given, firm_id="forrige", snapshot=earlier))
    driver.request(WithdrawCase(case_id=case.case_id), FIRM)
    assert [each["firm_name"] for each in restated(driver, case)] == ["Forrige AS", ""]


def test_a_withdrawn_draft_has_no_record(driver: Driver) -> None:
    driver.request(WithdrawCase(case_id=driver.draft().case_id), FIRM)
    assert (len(driver.published("case_withdrawn")), published(driver)) == (1, [])


def test_the_audit_log_does_not_repeat_the_text(driver: Driver) -> None:
    driver.request(SendMessage(case_id=driver.submitted().case_id, text="Naboen er syk"), FIRM)
    [entry] = driver.recorded("message_sent.v1")
    assert "Naboen" not in str(entry)


def test_a_second_appeals_texts_are_not_attributed_to_the_first(driver: Driver) -> None:
    case = driver.decided()
    for text in ("Første", "Andre"):
        driver.request(AppealDecision(case_id=case.case_id, text=text), FIRM)
        driver.request(RejectAppeal(case_id=case.case_id, reason=f"{text} avvises"), APPROVER)
    assert [each["text"] for each in restated(driver, case)[1:]] == [
        "",
        "",
        "Andre",
        "Andre avvises",
    ]


def test_a_notice_of_finished_work_is_restated_without_a_completion_report(driver: Driver) -> None:
    case = driver.request(
        AcceptNotice(case_id=driver.submitted("VMAL", **swap()).case_id), CASEWORKER
    )
    driver.request(
        AnswerDuty(case_id=case.case_id, duty_id=case.duties[0].duty_id, text="Levert"), FIRM
    )
    texts = {each["subject"]: each["text"] for each in restated(driver, case)}
    assert "deliver_completion" not in texts
    assert texts["answer_duty"] == "Levert"


def test_a_locked_case_is_restated_later(driver: Driver) -> None:
    case = driver.submitted()
    with begin(SYSTEM) as work:
        work.session.add(JournalBacklog(case_id=case.case_id))
    with begin(CASEWORKER) as work:
        LockedCase.load(work, case.case_id)
        assert driver.run_task("restate_journals") == 0
    assert driver.run_task("restate_journals") == 1


def test_a_new_deadline_is_recorded_as_its_last_day(driver: Driver) -> None:
    driver.at(MONDAY)
    case = driver.asked()
    driver.request(SetAnswerDate(case_id=case.case_id, due_on=date(2026, 11, 2)), CASEWORKER)
    assert dict(restated(driver, case)[-1]["facts"])["until"]["nb"] == "2. november 2026"
