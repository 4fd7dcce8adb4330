"""A survey that differs from the permit is an objection, and its approval needs a reason."""

from __future__ import annotations

from importlib import import_module

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations

from services.cases.contract.operations.completion import (
    ApproveDocumentation,
    CheckItem,
    DeliverCompletion,
    DeliverItem,
    ListUncheckedDocumentation,
    TakeBackFile,
)
from services.cases.contract.operations.endings import CloseCase
from services.cases.contract.types.case import CaseView
from services.chassis.db.transaction import begin
from services.chassis.messages.as_built import PermitAspect
from services.documents.contract.events import DocumentAccepted, SurveyCompared
from tests.storage.cases.completion.test_as_built_basis import complete, deliver
from tests.storage.cases.decisions.test_objections import codes, kinds, shown
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import CASEWORKER, FIRM, SYSTEM

REQUESTED, WHY = "survey_comparison_requested", "Fjell i traseen"


def deliver_survey(desk: Desk, case: CaseView) -> str:
    document_id = deliver(desk, case, "survey")
    file = {"filename": "a.sos", "kind": "INNMALING", "media_type": "text/plain", "size": 1}
    desk.hear(DocumentAccepted(case_id=case.case_id, document_id=document_id, sha256="0", **file))
    return document_id


def answer(desk: Desk, *differences: PermitAspect, request: int = -1) -> None:
    desk.hear(SurveyCompared(**desk.told(REQUESTED)[request], differences=[*differences]))


@pytest.fixture
def case(desk: Desk) -> CaseView:
    return desk.decided("SAN", "approved")


def test_differences_are_listed_and_need_a_confirmation_and_a_reason(
    desk: Desk, case: CaseView
) -> None:
    deliver_survey(desk, case)
    complete(desk, case)
    unconfirmed = ApproveDocumentation(case_id=case.case_id, confirmed_objections=[])
    assert codes(desk, unconfirmed) == ["survey_pending"]
    loaded = shown(desk, case)
    answer(desk, "dimension", "route")

    [row] = desk.ask(ListUncheckedDocumentation(), CASEWORKER).items
    assert row.objection_kinds == kinds(desk, case) == ["survey_differs"]
    assert desk.look(case, CASEWORKER).objections[0].aspects == ["dimension", "route"]
    assert codes(desk, ApproveDocumentation(**loaded, reason=WHY)) == ["survey_differs"]
    loaded = shown(desk, case)
    check = CheckItem(case_id=case.case_id, item="survey", approved=True, check_survey=True)
    for move in (ApproveDocumentation(**loaded), CloseCase(**loaded), check):
        assert codes(desk, move) == ["difference_unexplained"]
    desk.ask(check.model_copy(update={"item": "trench_photos"}), CASEWORKER)
    assert desk.ask(ApproveDocumentation(**loaded, reason=WHY), CASEWORKER).status == "closed"


@pytest.mark.parametrize("where", ["note", "report", "check"])
def test_earlier_reason_from_either_side_is_enough(desk: Desk, case: CaseView, where: str) -> None:
    deliver_survey(desk, case)
    answer(desk, "route")
    for item in desk.look(case).checklist.owed:
        desk.ask(DeliverItem(case_id=case.case_id, item=item.item, text="Levert"), FIRM)
    if where == "note":
        desk.ask(DeliverItem(case_id=case.case_id, item="survey", text=WHY), FIRM)
    if where == "check":
        desk.ask(
            CheckItem(case_id=case.case_id, item="survey", approved=True, reason=WHY), CASEWORKER
        )
    desk.ask(DeliverCompletion(case_id=case.case_id, text=WHY if where == "report" else ""), FIRM)

    assert [each.text for each in desk.look(case, CASEWORKER).objections] == [WHY]
    assert desk.ask(ApproveDocumentation(**shown(desk, case)), CASEWORKER).status == "closed"


def test_result_follows_the_current_files(desk: Desk, case: CaseView) -> None:
    first, second = deliver_survey(desk, case), deliver_survey(desk, case)
    answer(desk, "route")
    answer(desk, request=0)
    assert kinds(desk, case) == ["survey_differs"]
    desk.ask(TakeBackFile(case_id=case.case_id, item="survey", document_id=second), FIRM)
    assert desk.told(REQUESTED)[-1]["document_ids"] == [first]
    assert kinds(desk, case) == ["survey_pending"]
    desk.rejected(case, first)
    assert kinds(desk, case) == []


def test_request_is_repeated_until_it_is_answered(desk: Desk, case: CaseView) -> None:
    deliver_survey(desk, case)
    assert desk.swept("request_survey_comparisons") == 0
    desk.later(minutes=10)
    desk.swept("request_survey_comparisons")
    assert len(desk.told(REQUESTED)) == 2
    answer(desk)
    desk.later(minutes=10)
    assert [desk.swept("request_survey_comparisons") for _ in range(2)] == [1, 0]
    assert (len(desk.told(REQUESTED)), kinds(desk, case)) == (2, [])


def test_approved_revision_is_compared_again(desk: Desk, case: CaseView) -> None:
    deliver_survey(desk, case)
    answer(desk, "route")
    revision = desk.decided("REV", "approved", followed_case=case.number, changed_parts=["route"])
    desk.swept("request_survey_comparisons")
    assert desk.told(REQUESTED)[-1]["permit"]["revised"] == {"route": revision.number}


def test_survey_from_before_the_upgrade_is_compared(desk: Desk, case: CaseView) -> None:
    deliver_survey(desk, case)
    without_survey = desk.decided("SAN", "approved")
    deliver(desk, without_survey, "trench_photos")
    with begin(SYSTEM) as work:
        connection = work.session.connection()
        with Operations.context(MigrationContext.configure(connection)) as op:
            op.execute("DELETE FROM survey_comparison")
            import_module("services.cases.migrations.cases_0063_objections").backfill()

    desk.swept("request_survey_comparisons")
    answer(desk, "route")
    assert (kinds(desk, case), kinds(desk, without_survey)) == (["survey_differs"], [])
