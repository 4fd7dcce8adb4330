"""Email replies become case messages, marked as emailed, if the sender can write for the firm."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.contract.operations.dialogue import ListMessages, SendMessage
from services.cases.contract.types.case import CaseView
from services.cases.messages import writing
from services.cases.updates.reactions.notify import AttachmentNotKnownYet
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.types.enums import FirmRole
from services.identity.contract.types.people import FirmPlace
from services.notify.contract.events.answers import MailAnswered
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import BERGEN, CASEWORKER, FIRM


def person(role: FirmRole = "applicant", revision: int = 1, **own: Any) -> PersonChanged:
    """Build the identity service's event about Nora."""
    place = FirmPlace(firm_id="muffe", utility=BERGEN, roles=[role])
    facts = {"firm_ids": ["muffe"], "staff_of": [], "staff_roles": [], "firms": [place]}
    return PersonChanged(
        person_id="nora",
        revision=revision,
        name="Nora Muffe",
        email="nora@muffe.example",
        mobile=None,
        language="nb",
        **{**facts, **own},
    )


def answered(case: CaseView, answer_id: str, *documents: str) -> MailAnswered:
    return MailAnswered(
        case_id=case.case_id,
        answer_id=answer_id,
        delivery_id="mail",
        person_id="nora",
        text="Vi kommer på torsdag.",
        document_ids=list(documents),
    )


def taken(driver: Driver) -> list[bool]:
    return [each["taken"] for each in driver.published("mail_answer_settled")]


def test_email_reply_becomes_a_message_once_its_files_are_known(driver: Driver) -> None:
    case = driver.assigned()
    driver.consume(person())
    with pytest.raises(AttachmentNotKnownYet):
        driver.consume(answered(case, "a1", "unheard"))
    file = driver.uploaded(case)
    for _ in range(2):  # a duplicate delivery creates one message
        driver.consume(answered(case, "a1", file))
    [message] = driver.request(ListMessages(case_id=case.case_id), CASEWORKER).items
    assert (message.text, message.by_mail) == ("Vi kommer på torsdag.", True)
    assert (message.by.name, message.firm and message.firm.firm_id) == ("Nora Muffe", FIRM.firm_id)
    assert message.document_ids == [file]
    assert taken(driver) == [True]


def test_reply_from_a_sender_without_write_access_is_dropped(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    case, draft = driver.assigned(), driver.draft()
    file = driver.uploaded(case)
    driver.consume(answered(case, "a1", file))  # the sender is unknown
    driver.consume(person("reader"))
    driver.consume(answered(case, "a2"))
    driver.consume(person(revision=2))
    driver.consume(answered(draft, "a3"))
    monkeypatch.setattr(writing, "MAX_EMAILED_MESSAGES", 1)
    driver.consume(answered(case, "a4"))
    driver.consume(answered(case, "a5"))
    driver.consume(person(revision=3, active=False))
    driver.consume(answered(case, "a6"))
    assert taken(driver) == [False, False, False, True, False, False]
    assert len(driver.request(ListMessages(case_id=case.case_id), CASEWORKER).items) == 1
    assert driver.published("files_removed")[0]["document_ids"] == [file]


def test_daily_email_limit_is_per_sender_and_case(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(writing, "MAX_EMAILED_MESSAGES", 1)
    case, other = driver.assigned(), driver.assigned()
    driver.consume(person())
    driver.consume(person().model_copy(update={"person_id": "odd"}))
    driver.request(SendMessage(case_id=case.case_id, text="Skrevet i portalen"), FIRM)
    driver.consume(answered(other, "a1"))
    driver.consume(answered(case, "a2").model_copy(update={"person_id": "odd"}))
    driver.consume(answered(case, "a3"))
    driver.later(hours=23)
    driver.consume(answered(case, "a4"))
    driver.later(hours=1, minutes=1)
    driver.consume(answered(case, "a5"))
    assert taken(driver) == [True, True, True, False, True]


def test_omitted_content_is_reported_for_the_confirmation(driver: Driver) -> None:
    left_out = {"files_left_out": ["tom.pdf"], "text_shortened": True}
    driver.consume(person())
    driver.consume(answered(driver.assigned(), "a1").model_copy(update=left_out))
    [settled] = driver.published("mail_answer_settled")
    assert {name: settled[name] for name in left_out} == left_out
