"""Every kind of record has a title and a file name in every language."""

from __future__ import annotations

from datetime import date
from typing import get_args

import pytest

from services.cases.contract.types.parties import ClientView
from services.cases.contract.types.records import CaseRecord, RecordSubject
from services.chassis.i18n import LANGUAGES, Language
from services.documents.letters.records import application_of, compose
from tests.storage.documents.stories import NOON, received


@pytest.mark.parametrize("language", LANGUAGES)
def test_each_subject_has_its_own_title(language: Language) -> None:
    records = [
        CaseRecord(source="s", subject=subject, incoming=True, at=NOON, letter=2)
        for subject in get_args(RecordSubject)
    ]
    composed = [compose(each, received(), language, "Eksempel kommune") for each in records]
    assert len({each.sheet["title"] for each in composed}) == len(records)
    assert [each for each in composed if "record." in each.sheet["title"] + each.filename] == []
    assert composed[1].title == "Svar på mangelbrev 2", "the journal's title is in bokmål"


@pytest.mark.parametrize("is_shielded", [False, True])
def test_an_outcome_has_the_firms_reference_unless_the_case_is_shielded(is_shielded):
    record = CaseRecord(source="s", subject="return_documentation", incoming=False, at=NOON)
    case = received().model_copy(update={"own_reference": "P-17", "has_withheld": is_shielded})

    references = compose(record, case, "nb", "Eksempel kommune").sheet["references"]
    assert (["Deres ref.", "P-17"] in references) is not is_shielded


def paper_case():
    person = ClientView(kind="person", name="Turid Fjellvang")
    return received().model_copy(update={"addressee": person})


def sheet(case, subject, *, incoming=False, **facts):
    record = CaseRecord(source="s", subject=subject, incoming=incoming, at=NOON, **facts)
    return compose(record, case, "nb", "Eksempel kommune").sheet


def test_another_firm_does_not_get_the_applicants_reference():
    case = received().model_copy(update={"own_reference": "P-17"})
    assert "P-17" not in str(sheet(case, "return_documentation", firm_name="Kum AS"))


def test_the_applicant_gets_the_outcome_of_another_partys_appeal():
    outcome = sheet(received(), "reject_appeal", from_other_party=True)
    assert outcome["recipient"] == [received().applicant.name]


def test_a_message_from_a_person_has_its_day_of_arrival_and_is_not_posted():
    message = sheet(paper_case(), "message", incoming=True, received_on=date(2023, 3, 2))
    assert "by_post" not in message
    assert "2. mars 2023" in dict(message["references"]).values()


def test_an_application_on_paper_is_not_sent_by_a_firms_contact():
    senders = [application_of(case, NOON).by for case in (received(), paper_case())]
    assert senders == ["Kari Nordmann", ""]


def test_a_letter_caused_by_another_party_falls_back_to_the_usual_text():
    assert "Vi har åpnet saken igjen" in str(sheet(paper_case(), "reopen", from_other_party=True))
