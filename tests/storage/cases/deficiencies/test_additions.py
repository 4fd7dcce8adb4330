"""Files enclosed with a deficiency letter, and items and files added after it was sent."""

from __future__ import annotations

from datetime import timedelta

from services.cases.contract.operations.deficiencies import (
    PrepareFromChecklist,
    PrepareLetter,
    RequestInformation,
    SendLetter,
    SupplementCase,
)
from services.cases.contract.operations.sent_letters import AddToLetter, PreviewAddition
from services.cases.contract.types.deficiencies import Answer, MissingItem
from services.chassis import clock
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, FIRM
from tests.storage.cases.updates.test_documents_put_in import shielded

MAP, SECTION = MissingItem(text="Kart"), MissingItem(text="Snitt", target="sketch")


def test_a_file_goes_with_the_letter(driver: Driver) -> None:
    case = driver.assigned()
    file = driver.uploaded(case, "eksempel.pdf")
    letter = RequestInformation(case_id=case.case_id, missing=[MAP], document_ids=[file, file])
    driver.request(letter, CASEWORKER)
    assert driver.look(case).deficiencies[0].document_ids == [file]
    [event] = driver.published("information_requested")
    assert (event["document_ids"], event["enclosures"]) == ([file], ["eksempel.pdf"])


def test_a_file_goes_with_a_prepared_letter(driver: Driver) -> None:
    case = driver.assigned()
    file = driver.uploaded(case)
    driver.request(PrepareLetter(case_id=case.case_id, missing=[MAP]), CASEWORKER)
    sent = driver.request(SendLetter(case_id=case.case_id, document_ids=[file]), CASEWORKER)
    assert sent.deficiencies[0].document_ids == [file]


def test_an_added_item_must_be_answered_too(driver: Driver) -> None:
    case = driver.asked("Kart")
    [letter] = driver.request(
        AddToLetter(case_id=case.case_id, missing=[SECTION]), CASEWORKER
    ).deficiencies
    assert [(item.number, item.text) for item in letter.items] == [(1, "Kart"), (2, "Snitt")]
    [event] = driver.published("letter_extended")
    assert (event["added_items"], len(event["items"])) == ([2], 2)
    statuses = [
        driver.request(
            SupplementCase(
                case_id=case.case_id, answers=[Answer(item_id=item.item_id, text="Her")]
            ),
            FIRM,
        ).status
        for item in letter.items
    ]
    assert statuses == ["information_requested", "supplemented"]


def test_a_new_item_extends_a_near_deadline_but_a_file_does_not(driver: Driver) -> None:
    case = driver.asked(due_on=clock.today() + timedelta(days=1))
    with_file = AddToLetter(case_id=case.case_id, document_ids=[driver.uploaded(case)])
    assert driver.request(with_file, CASEWORKER).due_at == case.due_at
    extended = driver.request(AddToLetter(case_id=case.case_id, missing=[SECTION]), CASEWORKER)
    assert extended.due_at == extended.deficiencies[0].due_at
    assert extended.due_at > clock.now() + timedelta(days=20)


def test_a_new_item_never_shortens_the_deadline(driver: Driver) -> None:
    case = driver.asked(due_on=clock.today() + timedelta(weeks=10))
    added = driver.request(AddToLetter(case_id=case.case_id, missing=[SECTION]), CASEWORKER)
    assert added.due_at == case.due_at


def test_an_empty_or_oversized_addition_is_refused(driver: Driver) -> None:
    case = driver.asked()
    for missing, code in (([], "nothing_added"), ([MAP] * 30, "too_many_items")):
        refusal = driver.refused(AddToLetter(case_id=case.case_id, missing=missing), CASEWORKER)
        assert [error.code for error in refusal.errors] == [code]
    assert len(driver.look(case).deficiencies[0].items) == 1


def test_nothing_is_added_without_an_open_letter(driver: Driver) -> None:
    addition = AddToLetter(case_id=driver.assigned().case_id, missing=[MAP])
    assert driver.refused(addition, CASEWORKER).code == "ActionNotOpen"


def test_a_preview_adds_nothing(driver: Driver) -> None:
    case = driver.asked()
    preview = PreviewAddition(move=AddToLetter(case_id=case.case_id, missing=[SECTION]))
    assert driver.request(preview, CASEWORKER).added_items == [2]
    assert len(driver.look(case).deficiencies[0].items) == 1
    assert driver.published("letter_extended") == []


def test_a_shielded_file_cannot_be_enclosed(driver: Driver) -> None:
    case = driver.asked()
    file = driver.uploaded(case)
    driver.consume(shielded(case, file))
    assert driver.error_codes(
        AddToLetter(case_id=case.case_id, document_ids=[file]), CASEWORKER
    ) == ["unknown_target"]


def test_a_reissued_letter_does_not_list_a_rejected_enclosure(driver: Driver) -> None:
    case = driver.asked()
    file = driver.uploaded(case)
    driver.request(AddToLetter(case_id=case.case_id, document_ids=[file]), CASEWORKER)
    driver.rejected(case, file)
    driver.request(AddToLetter(case_id=case.case_id, missing=[SECTION]), CASEWORKER)
    assert [each["enclosures"] for each in driver.published("letter_extended")] == [
        ["kart.pdf"],
        [],
    ]


def test_the_checklist_fills_a_letter_up_to_30_items(driver: Driver) -> None:
    on = {"case_id": driver.assigned().case_id}
    driver.request(PrepareLetter(**on, missing=[MAP] * 29), CASEWORKER)
    driver.request(PrepareFromChecklist(**on, point_ids=["item-sketch"]), CASEWORKER)
    assert driver.error_codes(
        PrepareFromChecklist(**on, point_ids=["item-property"]), CASEWORKER
    ) == ["too_many_items"]
