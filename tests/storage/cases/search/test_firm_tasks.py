"""What waits for a firm: the tasks of its cases, and counts that equal their lists."""

from __future__ import annotations

from importlib import import_module
from typing import Any, get_args

from alembic.migration import MigrationContext
from alembic.operations import Operations
from sqlalchemy import select, update

from services.cases.contract.operations.completion import CheckItem, DeliverCompletion
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.duties import ListDuties
from services.cases.contract.operations.overview import GetOverview, MarkCaseSeen
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.dialogue import MessageKind
from services.cases.contract.types.enums import FirmTask
from services.cases.model import Case
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, FIRM, STRANGER, SYSTEM
from tests.storage.cases.reports.rounds import MIGRATIONS

TASKS = list(get_args(FirmTask))


def write(driver: Driver, case: CaseView, kind: MessageKind, by: Actor = CASEWORKER) -> None:
    driver.later(minutes=1)
    driver.request(SendMessage(case_id=case.case_id, kind=kind, text="Hvor er stoppekranen?"), by)


def tasks(driver: Driver, actor: Actor = FIRM) -> dict[str, list[FirmTask]]:
    return {row.case_id: row.tasks for row in driver.request(ListCases(task=TASKS), actor).items}


def listed(driver: Driver, **filters: Any) -> int:
    return len(driver.request(ListCases(**filters), FIRM).items)


def test_a_question_from_staff_is_a_task_until_the_firm_answers(driver: Driver) -> None:
    case = driver.assigned()
    write(driver, case, "question")
    write(driver, case, "internal_note")
    assert tasks(driver) == {case.case_id: ["question"]}
    assert [row.case_id for row in driver.request(GetOverview(), FIRM).next] == [case.case_id]
    assert tasks(driver, STRANGER) == {}
    write(driver, case, "answer", FIRM)
    assert tasks(driver) == {}


def test_a_question_is_no_task_after_a_later_message_or_the_end_of_the_case(driver: Driver) -> None:
    settled, withdrawn = driver.assigned(), driver.assigned()
    write(driver, settled, "question")
    write(driver, withdrawn, "question")
    write(driver, settled, "notice")
    driver.request(WithdrawCase(case_id=withdrawn.case_id, reason="Avlyst"), FIRM)
    assert tasks(driver) == {}


def test_approved_work_is_a_task_until_its_documentation_is_delivered(driver: Driver) -> None:
    case = driver.decided("SAN", "approved")
    assert tasks(driver) == {case.case_id: ["work"]}
    returned = CheckItem(
        case_id=case.case_id, item="trench_photos", approved=False, reason="Uskarpt bilde"
    )
    driver.request(returned, CASEWORKER)
    assert tasks(driver) == {case.case_id: ["correction", "work"]}
    driver.request(DeliverCompletion(case_id=case.case_id), FIRM)
    assert tasks(driver) == {case.case_id: ["documentation"]}


def test_an_approval_without_work_is_no_task(driver: Driver) -> None:
    assert driver.decided("VANNPOST", "approved").status == "approved"
    assert tasks(driver) == {}


def test_every_count_equals_its_list(driver: Driver) -> None:
    driver.draft()
    write(driver, driver.asked("Mangler kart"), "question")
    write(driver, driver.decided("SAN", "approved"), "question", FIRM)
    finished = driver.decided("PASL-FETT", "approved")
    driver.request(DeliverCompletion(case_id=finished.case_id), FIRM)
    driver.request(MarkCaseSeen(case_id=finished.case_id), FIRM)
    counts = driver.request(GetOverview(), FIRM)
    assert counts.to_do == listed(driver, task=TASKS) == 3
    assert counts.tasks == {task: listed(driver, task=[task]) for task in TASKS}
    assert counts.tasks == dict.fromkeys(TASKS, 0) | dict.fromkeys(
        ("question", "deficiency", "documentation", "work"), 1
    )
    assert counts.theirs == listed(driver, waiting_on="utility") == 1
    assert counts.unread == listed(driver, news=True) == 2
    assert counts.duties == len(driver.request(ListDuties(), FIRM).items) > 0


def test_the_migration_derives_open_questions_and_the_last_digits_of_meters(driver: Driver) -> None:
    requested, answered, withdrawn = driver.assigned(), driver.assigned(), driver.assigned()
    for case in (requested, answered, withdrawn):
        write(driver, case, "question")
    write(driver, answered, "answer", FIRM)
    driver.request(WithdrawCase(case_id=withdrawn.case_id, reason="Avlyst"), FIRM)
    meter = driver.draft("VMAL", meter_work="replace", old_meter_number="6812 34-56")
    [file] = MIGRATIONS.glob("*_firm_tasks.py")
    with begin(SYSTEM) as work:
        work.session.execute(update(Case).values(firm_asked_at=None, answers_text="6812 34-56"))
        with Operations.context(MigrationContext.configure(work.session.connection())):
            for _run in range(2):
                import_module(f"services.cases.migrations.{file.stem}").backfill()
        stored = work.session.scalar(select(Case.answers_text).where(Case.id == meter.case_id))
    assert stored == "6812 34-56 3456"
    assert tasks(driver) == {requested.case_id: ["question"]}
    assert [row.case_id for row in driver.request(ListCases(q="3456"), FIRM).items] == [
        meter.case_id
    ]
