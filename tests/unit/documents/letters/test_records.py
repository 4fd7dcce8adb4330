"""Every kind of record has a title and a file name in every language."""

from __future__ import annotations

from typing import get_args

import pytest

from services.cases.contract.types.records import CaseRecord, RecordSubject
from services.chassis.i18n import LANGUAGES, Language
from services.documents.letters.records import compose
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
