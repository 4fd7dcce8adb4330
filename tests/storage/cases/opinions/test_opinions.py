"""Requests for another unit's opinion, and the units."""

from __future__ import annotations

from datetime import date, datetime, timedelta

import pytest

from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.opinions import (
    AddUnit,
    AnswerOpinion,
    CountWaitingOpinions,
    DeleteUnit,
    ListUnits,
    ListWaitingOpinions,
    RequestOpinion,
    SetUnit,
    WithdrawOpinionRequest,
)
from services.cases.contract.operations.privacy import ExportMine
from services.cases.contract.operations.reading import GetTimeline
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.opinions import UnitView
from services.cases.model import Unit
from services.chassis.clock import OSLO
from services.chassis.db.transaction import begin
from services.identity.contract.events.privacy import PersonErased
from tests.storage.cases.driver import Driver
from tests.storage.cases.parties.test_transfers import person
from tests.storage.cases.people import (
    ADMINISTRATOR,
    APPROVER,
    CASEWORKER,
    FIRM,
    OTHER_STAFF,
    SYSTEM,
    TRAINING,
)
from tests.storage.cases.test_own_data import taken_out

TODAY, DUE = date(2026, 3, 2), date(2026, 3, 6)
SONDRE = CASEWORKER.model_copy(
    update={"user_id": "sondre", "name": "Sondre Sone", "roles": frozenset({"zone_operator"})}
)


@pytest.fixture
def unit(driver: Driver) -> UnitView:
    """The unit Drift, whose only member is Sondre."""
    driver.at(datetime(2026, 3, 2, 9, tzinfo=OSLO))
    driver.consume(person("sondre", SONDRE.name, 1, staff_roles=["zone_operator"]))
    drift = AddUnit(name="Drift", email="drift@vann.example", member_ids=["sondre"])
    return driver.request(drift, ADMINISTRATOR)


def request(case: CaseView, unit: UnitView, due_on: date = DUE) -> RequestOpinion:
    return RequestOpinion(
        case_id=case.case_id, unit_id=unit.unit_id, question="Er det kapasitet?", due_on=due_on
    )


def answer(case: CaseView, opinion_id: str) -> AnswerOpinion:
    return AnswerOpinion(case_id=case.case_id, opinion_id=opinion_id, answer="Ja, nok av det.")


def states(driver: Driver, case: CaseView) -> list[str]:
    return [opinion.state for opinion in driver.look(case, CASEWORKER).opinions]


def test_unit_is_asked_and_its_answer_reaches_the_asker_and_the_caseworker(
    driver: Driver, unit: UnitView
) -> None:
    case = driver.assigned()
    opinion_id = driver.request(request(case, unit), APPROVER).opinion_id

    [requested] = driver.published("opinion_requested")
    assert (requested["recipient_ids"], requested["mailbox"]) == (["sondre"], "drift@vann.example")
    [waiting] = driver.request(ListWaitingOpinions(), SONDRE).to_answer
    assert (waiting.number, waiting.may_answer) == (case.number, True)
    assert driver.request(CountWaitingOpinions(), SONDRE).to_answer == 1
    for waiter in (APPROVER, CASEWORKER):
        lists = driver.request(ListWaitingOpinions(), waiter)
        assert (len(lists.asked), lists.to_answer) == (1, [])
        assert not lists.asked[0].may_answer
    assert driver.request(ListWaitingOpinions(), OTHER_STAFF).asked == []
    assert driver.refused(answer(case, opinion_id), CASEWORKER).code == "NotInUnit"

    driver.request(answer(case, opinion_id), SONDRE)

    [opinion] = driver.look(case, CASEWORKER).opinions
    assert (opinion.state, opinion.answer) == ("answered", "Ja, nok av det.")
    assert driver.published("opinion_answered")[0]["recipient_ids"] == ["grete", "signe"]
    assert driver.request(CountWaitingOpinions(), SONDRE).to_answer == 0
    assert driver.refused(answer(case, opinion_id), SONDRE).code == "OpinionNotOpen"
    assert "Ja, nok av det." in driver.request(ExportMine(), SONDRE).model_dump_json()
    assert "kapasitet" not in str(driver.recorded("opinion_requested.v1"))
    [recorded] = driver.published("opinion_recorded")
    assert "Ja, nok av det." in str(recorded["steps"])
    for other in (ADMINISTRATOR, SONDRE.model_copy(update={"utility": TRAINING})):
        assert "opinion" not in [each.what for each in taken_out(driver, other)]


def test_nothing_that_the_firm_reads_changes(driver: Driver, unit: UnitView) -> None:
    case = driver.assigned()
    timeline = GetTimeline(case_id=case.case_id)
    before = driver.look(case, FIRM), driver.request(timeline, FIRM)

    opinion_id = driver.request(request(case, unit), CASEWORKER).opinion_id
    driver.request(answer(case, opinion_id), SONDRE)

    assert (driver.look(case, FIRM), driver.request(timeline, FIRM)) == before


def test_unit_is_reminded_once_after_the_due_date_and_can_still_answer(
    driver: Driver, unit: UnitView
) -> None:
    case = driver.assigned()
    opinion_id = driver.request(request(case, unit), CASEWORKER).opinion_id
    driver.at(datetime(2026, 3, 6, 23, 30, tzinfo=OSLO))
    assert (driver.run_task("remind_of_opinions"), states(driver, case)) == (0, ["open"])

    driver.later(hours=1)

    assert [driver.run_task("remind_of_opinions") for _ in "12"] == [1, 0]
    assert states(driver, case) == ["overdue"]
    assert driver.published("opinion_overdue")[0]["recipient_ids"] == ["sondre"]
    assert driver.request(answer(case, opinion_id), SONDRE).state == "answered"


def test_withdrawn_and_lapsed_requests_wait_for_nobody(driver: Driver, unit: UnitView) -> None:
    case = driver.assigned()
    first, second = (driver.request(request(case, unit), CASEWORKER).opinion_id for _ in "12")
    withdraw = WithdrawOpinionRequest(case_id=case.case_id, opinion_id=first)
    assert driver.refused(withdraw, SONDRE).code == "RoleMissing"

    driver.request(withdraw, CASEWORKER)
    driver.request(WithdrawCase(case_id=case.case_id), FIRM)
    driver.later(days=10)

    assert states(driver, case) == ["withdrawn", "lapsed"]
    assert driver.published("opinion_request_withdrawn")[0]["recipient_ids"] == ["sondre"]
    assert driver.request(ListWaitingOpinions(), SONDRE).to_answer == []
    assert driver.run_task("remind_of_opinions") == 0
    for opinion_id in (first, second):
        assert driver.refused(answer(case, opinion_id), SONDRE).code == "OpinionNotOpen"
    assert driver.refused(request(case, unit), CASEWORKER).code == "ActionNotOpen"


def test_invalid_request_is_refused(driver: Driver, unit: UnitView) -> None:
    case = driver.assigned()

    def error(asked: RequestOpinion) -> str:
        return driver.refused(asked, CASEWORKER).errors[0].code

    assert error(request(case, unit, TODAY - timedelta(days=1))) == "date_in_the_past"
    assert error(request(case, unit, TODAY + timedelta(days=400))) == "over_a_year_ahead"
    assert error(request(case, unit.model_copy(update={"unit_id": "none"}))) == "unit_unknown"
    assert driver.refused(request(case, unit), SONDRE).code == "RoleMissing"
    assert driver.refused(request(case, unit), OTHER_STAFF).code == "CaseNotFound"
    opinion_id = driver.request(request(case, unit, TODAY), CASEWORKER).opinion_id
    assert driver.refused(answer(driver.assigned(), opinion_id), SONDRE).code == "OpinionNotFound"
    driver.consume(person("sondre", SONDRE.name, 2, active=False))
    assert error(request(case, unit)) == "unit_empty"


def test_new_member_can_answer_and_the_opinion_outlives_the_unit(
    driver: Driver, unit: UnitView
) -> None:
    case, delete = driver.assigned(), DeleteUnit(unit_id=unit.unit_id)
    opinion_id = driver.request(request(case, unit), CASEWORKER).opinion_id
    assert driver.refused(delete, ADMINISTRATOR).code == "UnitHasOpenRequests"
    driver.consume(person("grete", APPROVER.name, 1, staff_roles=["approver"]))
    change = SetUnit(unit_id=unit.unit_id, seen=unit.version, name="Nett", member_ids=["grete"])

    driver.request(change, ADMINISTRATOR)

    assert driver.refused(change, ADMINISTRATOR).code == "Overtaken"
    assert driver.refused(answer(case, opinion_id), SONDRE).code == "NotInUnit"
    driver.request(answer(case, opinion_id), APPROVER)
    assert driver.request(delete, ADMINISTRATOR).items == []
    assert driver.look(case, CASEWORKER).opinions[0].unit_name == "Drift"


def test_units_are_validated_and_belong_to_one_utility(driver: Driver, unit: UnitView) -> None:
    driver.consume(person("rita", "Rita Revisor", 1, staff_roles=["auditor"]))
    twin, delete = AddUnit(name="drift", member_ids=["rita"]), DeleteUnit(unit_id=unit.unit_id)
    elsewhere = ADMINISTRATOR.model_copy(update={"utility": TRAINING})

    errors = driver.refused(twin, ADMINISTRATOR).errors

    assert [error.code for error in errors] == ["unit_name_taken", "member_unknown"]
    assert {driver.refused(each, CASEWORKER).code for each in (twin, delete)} == {"RoleMissing"}
    assert driver.refused(delete, elsewhere).code == "UnitNotFound"
    assert driver.request(ListUnits(), elsewhere).items == []
    assert driver.error_codes(AddUnit(name="Nett", member_ids=["sondre"]), elsewhere) == [
        "member_unknown"
    ]


def test_erased_person_is_removed_from_their_units(driver: Driver, unit: UnitView) -> None:
    driver.consume(PersonErased(person_id="sondre", revision=2))

    with begin(SYSTEM) as work:
        assert work.session.get_one(Unit, unit.unit_id).member_ids == []
