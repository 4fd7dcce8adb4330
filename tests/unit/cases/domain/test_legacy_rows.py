"""Parsing rows of a legacy export, in the formats that spreadsheets and users produce."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.cases.catalogue.legacy_words import columns_of, vocabulary
from services.cases.contract.types.legacy_cases import LegacyColumn
from services.cases.domain.legacy_rows import LegacyCase, Vocabulary, read_row

TODAY = date(2026, 3, 2)
ROW: dict[LegacyColumn, str] = {
    "type": "rørleggermelding",
    "status": "Under  behandling",
    "title": "Ny stikkledning",
    "received": "12.03.2019 00:00",
    "orgnr": "311 153 056",
    "gnr": "164/123",
}


@pytest.fixture(scope="module")
def words() -> Vocabulary:
    explained = {("type", "sanitærsøknad"): "SAN", ("status", "i bero"): "in_progress"}
    explained |= {("type", "graving"): "NO-LONGER-OFFERED"}
    return vocabulary([CaseType(source) for source in read_types()], explained, ["4601"])


def understood(words: Vocabulary, **fields: str) -> LegacyCase:
    case, problems = read_row("2019/1", {**ROW, **fields}, words, today=TODAY, repeated=False)
    assert case is not None, problems
    return case


def faults(words: Vocabulary, **fields: str) -> dict[str, str]:
    _, problems = read_row("2019/1", {**ROW, **fields}, words, today=TODAY, repeated=False)
    return {problem.column: problem.code for problem in problems}


def test_legacy_headers_are_mapped_to_columns() -> None:
    written = ["Saksnr.", "SAKSTYPE", "Gårdsnummer", "Orgnr", "Rom", "Utførende"]
    assert columns_of(written) == ["number", "type", "gnr", "orgnr", None, "builder"]


def test_a_row_becomes_a_case(words: Vocabulary) -> None:
    case = understood(words)
    assert (case.type, case.status, case.orgnr) == ("RORM", "in_progress", "311153056")
    assert case.received_on == date(2019, 3, 12)
    assert case.place is not None
    assert case.place.key == "4601-164/123/0/0"


def test_mapped_values_are_recognised(words: Vocabulary) -> None:
    case = understood(words, type="Sanitærsøknad", status="I bero")
    assert (case.type, case.status) == ("SAN", "in_progress")


@pytest.mark.parametrize(
    ("said", "key"),
    [
        ({"gnr": "4602-12/7/1/2"}, "4602-12/7/1/2"),
        ({"gnr": "12", "bnr": "7", "snr": "3"}, "4601-12/7/0/3"),
        ({"gnr": "12", "bnr": "7", "kommunenr": "301"}, "0301-12/7/0/0"),
    ],
)
def test_a_property_in_one_column_or_in_several(
    words: Vocabulary, said: dict[str, str], key: str
) -> None:
    place = understood(replace(words, municipalities=[key[:4]]), **said).place
    assert place is not None
    assert place.key == key


@pytest.mark.parametrize(
    ("said", "found"),
    [
        ({"type": "Graving"}, {"type": "word_unknown"}),
        ({"status": ""}, {"status": "missing"}),
        ({"received": ""}, {"received": "missing"}),
        ({"status": "Uttalelse gitt"}, {"status": "status_of_another_type"}),
        ({"received": "i fjor"}, {"received": "date_invalid"}),
        ({"received": "12.03.0219"}, {"received": "date_invalid"}),
        ({"received": "03.03.2026"}, {"received": "date_ahead"}),
        ({"ended": "01.01.2126"}, {"ended": "date_ahead"}),
        ({"ended": "11.03.2019"}, {"ended": "ended_before_received"}),
        ({"orgnr": "311153057"}, {"orgnr": "orgnr_invalid"}),
        ({"orgnr": ""}, {"orgnr": "missing"}),
        ({"gnr": "0/1"}, {"gnr": "property_invalid"}),
        ({"client": "Per 018190 00049"}, {"client": "national_id"}),
        ({"builder": "12"}, {"builder": "orgnr_invalid"}),
    ],
)
def test_invalid_row_is_excluded_with_its_problems(
    words: Vocabulary, said: dict[str, str], found: dict[str, str]
) -> None:
    case, _ = read_row("2019/1", {**ROW, **said}, words, today=TODAY, repeated=False)
    assert case is None
    assert faults(words, **said) == found


def test_a_case_that_has_ended_may_lack_firm_and_property(words: Vocabulary) -> None:
    fields = {"status": "Avsluttet", "ended": "12.03.2019", "orgnr": "", "gnr": ""}
    assert understood(words, **fields).has_ended
    assert faults(words, **fields) == {"orgnr": "orgnr_missing", "gnr": "property_missing"}


def test_status_has_only_the_meaning_it_was_mapped_to() -> None:
    explained = {("status", "i bero"): "in_progress", ("status", "arkiv"): "closed"}
    known = vocabulary([], explained, ["4601"]).statuses
    assert (known["i bero"], known["arkiv"]) == ("in_progress", "closed")


def test_a_mapping_to_a_type_that_is_no_longer_offered_is_ignored(words):
    assert faults(words, type="graving") == {"type": "word_unknown"}
