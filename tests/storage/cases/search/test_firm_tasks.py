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
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import CASEWORKER, FIRM, STRANGER, SYSTEM
from tests.storage.cases.reports.rounds import MIGRATIONS

TASKS = list(get_args(FirmTask))


def write(desk: Desk, case: CaseView, kind: MessageKind, by: Actor = CASEWORKER) -> None:
    desk.later(minutes=1)
    desk.ask(SendMessage(case_id=case.case_id, kind=kind, text="Hvor er stoppekranen?"), by)


def tasks(desk: Desk, actor: Actor = FIRM) -> dict[str, list[FirmTask]]:
    return {row.case_id: row.tasks for row in desk.ask(ListCases(task=TASKS), actor).items}


def listed(desk: Desk, **filters: Any) -> int:
    return len(desk.ask(ListCases(**filters), FIRM).items)


def test_a_question_from_staff_is_a_task_until_the_firm_answers(desk: Desk) -> None:
    case = desk.assigned()
    write(desk, case, "question")
    write(desk, case, "internal_note")
    assert tasks(desk) == {case.case_id: ["question"]}
    assert [row.case_id for row in desk.ask(GetOverview(), FIRM).next] == [case.case_id]
    assert tasks(desk, STRANGER) == {}
    write(desk, case, "answer", FIRM)
    assert tasks(desk) == {}


def test_a_question_is_no_task_after_a_later_message_or_the_end_of_the_case(desk: Desk) -> None:
    settled, withdrawn = desk.assigned(), desk.assigned()
    write(desk, settled, "question")
    write(desk, withdrawn, "question")
    write(desk, settled, "notice")
    desk.ask(WithdrawCase(case_id=withdrawn.case_id, reason="Avlyst"), FIRM)
    assert tasks(desk) == {}


def test_approved_work_is_a_task_until_its_documentation_is_delivered(desk: Desk) -> None:
    case = desk.decided("SAN", "approved")
    assert tasks(desk) == {case.case_id: ["work"]}
    returned = CheckItem(
        case_id=case.case_id, item="trench_photos", approved=False, reason="Uskarpt bilde"
    )
    desk.ask(returned, CASEWORKER)
    assert tasks(desk) == {case.case_id: ["correction", "work"]}
    desk.ask(DeliverCompletion(case_id=case.case_id), FIRM)
    assert tasks(desk) == {case.case_id: ["documentation"]}


def test_an_approval_without_work_is_no_task(desk: Desk) -> None:
    assert desk.decided("VANNPOST", "approved").status == "approved"
    assert tasks(desk) == {}


def test_every_count_equals_its_list(desk: Desk) -> None:
    desk.draft()
    write(desk, desk.asked("Mangler kart"), "question")
    write(desk, desk.decided("SAN", "approved"), "question", FIRM)
    finished = desk.decided("PASL-FETT", "approved")
    desk.ask(DeliverCompletion(case_id=finished.case_id), FIRM)
    desk.ask(MarkCaseSeen(case_id=finished.case_id), FIRM)
    counts = desk.ask(GetOverview(), FIRM)
    assert counts.to_do == listed(desk, task=TASKS) == 3
    assert counts.tasks == {task: listed(desk, task=[task]) for task in TASKS}
    assert counts.tasks == {**dict.fromkeys(TASKS, 1), "correction": 0}
    assert counts.theirs == listed(desk, waiting_on="utility") == 1
    assert counts.unread == listed(desk, news=True) == 2
    assert counts.duties == len(desk.ask(ListDuties(), FIRM).items) > 0


def test_the_migration_derives_open_questions_and_the_last_digits_of_meters(desk: Desk) -> None:
    asked, answered, withdrawn = desk.assigned(), desk.assigned(), desk.assigned()
    for case in (asked, answered, withdrawn):
        write(desk, case, "question")
    write(desk, answered, "answer", FIRM)
    desk.ask(WithdrawCase(case_id=withdrawn.case_id, reason="Avlyst"), FIRM)
    meter = desk.draft("VMAL", meter_work="replace", old_meter_number="6812 34-56")
    [file] = MIGRATIONS.glob("*_firm_tasks.py")
    with begin(SYSTEM) as work:
        work.session.execute(update(Case).values(firm_asked_at=None, answers_text="6812 34-56"))
        with Operations.context(MigrationContext.configure(work.session.connection())):
            for _run in range(2):
                import_module(f"services.cases.migrations.{file.stem}").backfill()
        stored = work.session.scalar(select(Case.answers_text).where(Case.id == meter.case_id))
    assert stored == "6812 34-56 3456"
    assert tasks(desk) == {asked.case_id: ["question"]}
    assert [row.case_id for row in desk.ask(ListCases(q="3456"), FIRM).items] == [meter.case_id]
