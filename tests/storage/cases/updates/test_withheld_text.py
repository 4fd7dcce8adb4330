"""What a firm reads of a case whose journal entries are shielded."""

from __future__ import annotations

from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.duties import AnswerDuty
from services.cases.contract.operations.pages import LoadCasePage
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import Answer
from services.documents.contract.events import TextWithheld
from services.documents.contract.passages import passages_of
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, FIRM


def withhold(driver: Driver, case: CaseView, *sources: str, revision: int = 1) -> None:
    driver.consume(
        TextWithheld(case_id=case.case_id, revision=revision, sources=sources, passages=[])
    )


def test_an_older_shielding_never_overwrites_a_newer(driver: Driver) -> None:
    case = driver.submitted()
    withhold(driver, case, "application", revision=2)
    withhold(driver, case, revision=1)
    assert [driver.look(case, actor).customer for actor in (FIRM, CASEWORKER)] == ["", "Per Eier"]
    withhold(driver, case, revision=3)
    assert driver.look(case).customer == "Per Eier"


def test_shielding_a_reply_withholds_only_the_answer_that_it_changed(driver: Driver) -> None:
    case = driver.asked()
    answer = Answer(item_id=case.deficiencies[0].items[0].item_id, text="Rettet")
    driver.request(
        SupplementCase(
            case_id=case.case_id, answers=[answer], values={"description": "Eier er syk"}
        ),
        FIRM,
    )
    withhold(driver, case, "submission:2")
    page = driver.request(LoadCasePage(case_id=case.case_id), FIRM)
    assert (page.case.withheld_fields, page.case.customer) == (["description"], "Per Eier")
    assert page.case.deficiencies[0].items[0].text == "Mangler kart"
    assert "Eier er syk" not in page.model_dump_json()


def test_shielding_one_message_leaves_the_others_and_the_client_visible(driver: Driver) -> None:
    case = driver.assigned()
    hidden, _ = (
        driver.request(SendMessage(case_id=case.case_id, text=text), CASEWORKER)
        for text in ("Sykdom", "Støttemur")
    )
    withhold(driver, case, f"message:{hidden.message_id}")
    assert [len(driver.request(ListCases(q=q), FIRM).items) for q in ("sykdom", "støttemur")] == [
        0,
        1,
    ]
    driver.request(WithdrawCase(case_id=case.case_id), FIRM)
    assert driver.published("case_withdrawn")[0]["customer"] == "Per Eier"


def test_only_a_shielded_answer_to_an_obligation_loses_its_number(driver: Driver) -> None:
    case = driver.decided("PASL-OLJE", "approved")
    for duty, text in zip(case.duties, ("Eieren er syk", "Tømt som avtalt"), strict=True):
        driver.request(
            AnswerDuty(case_id=case.case_id, duty_id=duty.duty_id, text=text, number=4), FIRM
        )
    driver.consume(
        TextWithheld(
            case_id=case.case_id, revision=1, sources=[], passages=passages_of("Eieren er syk")
        )
    )
    assert {each.text: each.number for each in driver.look(case).duties if each.answered_at} == {
        "[Skjermet]": None,
        "Tømt som avtalt": 4,
    }
