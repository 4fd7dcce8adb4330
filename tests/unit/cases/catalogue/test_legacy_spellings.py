"""Dates and property numbers as old systems and their users write them."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from services.cases.catalogue.legacy_words import columns_of
from services.cases.contract.types.legacy_cases import LegacyColumn
from services.cases.domain.legacy_rows import LegacyCase, Vocabulary, read_row

WORDS = Vocabulary({"rorm": "RORM"}, {"avslått": "refused"}, {"RORM": {"refused"}}, ["4601"])
ROW: dict[LegacyColumn, str] = {
    "type": "RORM",
    "status": "Avslått",
    "received": "2024-03-01",
    "orgnr": "311153056",
    "gnr": "164/123",
}


def read(words: Vocabulary = WORDS, **cells: str) -> tuple[LegacyCase | None, list[str]]:
    case, problems = read_row("1", {**ROW, **cells}, words, today=date(2026, 3, 2), repeated=False)
    return case, [f"{each.column} {each.code}" for each in problems]


@pytest.mark.parametrize(
    "written",
    [
        *("01.03.24 10:05", "1.3.2024 09:05", "1.3.2024 kl. 09.05", "01/03/24", "01-03-2024"),
        *("1. 3. 2024", "1/3-24", "2024/03/01", "2024.3.1", "20240301", "01032024"),
        *("1. mars 2024", "fredag 1. mars 2024", "01-Mar-24", "1.mar.24", "March 1, 2024"),
        *("2024-03-01T10:05:00", "2024-03-01 00:00:00.000", "2024-02-29T23:30:00Z"),
    ],
)
def test_dates(written: str) -> None:
    case, _ = read(received=written)
    assert case is not None
    assert case.received_on == date(2024, 3, 1)


@pytest.mark.parametrize(
    "written", ["31.02.2024", "01.03.20245", "45352", "3/1/2024 9:05 AM", "01.03.2024 - 05.03.2024"]
)
def test_unclear_dates_are_not_guessed(written: str) -> None:
    assert read(received=written) == (None, ["received date_invalid"])


@pytest.mark.parametrize(
    ("cells", "key"),
    [
        ({"gnr": "164 / 123"}, "4601-164/123/0/0"),
        ({"gnr": "164-123"}, "4601-164/123/0/0"),
        ({"gnr": "gnr. 164 bnr. 123"}, "4601-164/123/0/0"),
        ({"gnr": "Gårdsnr 164, bruksnr 123 og snr. 4"}, "4601-164/123/0/4"),
        ({"gnr": "Gnr/bnr: 164/123 snr 4"}, "4601-164/123/0/4"),
        ({"gnr": "4601/164/123"}, "4601-164/123/0/0"),
        ({"gnr": "0301/164/123/0/4"}, "0301-164/123/0/4"),
        ({"gnr": "4602 - 164/123"}, "4602-164/123/0/0"),
        ({"gnr": "164/123/2"}, "4601-164/123/2/0"),
        ({"gnr": "1103/164/123", "kommunenr": "1103"}, "1103-164/123/0/0"),
        ({"gnr": "164/123", "fnr": "2", "snr": "4"}, "4601-164/123/2/4"),
        ({"gnr": "164/123", "kommunenr": "Fjordby"}, "4601-164/123/0/0"),
        ({"gnr": "164/123", "kommunenr": "4602 Nesbukt"}, "4602-164/123/0/0"),
    ],
)
def test_property_numbers(cells: dict[str, str], key: str) -> None:
    named = key.partition("-")[0]
    case, _ = read(replace(WORDS, municipalities=[named]), **cells)
    assert case is not None
    assert case.place is not None
    assert case.place.key == key


@pytest.mark.parametrize(
    ("cells", "problem"),
    [
        ({"gnr": "1103/164/123"}, "kommunenr kommunenr_unserved"),
        ({"gnr": "164/123", "bnr": "124"}, "gnr property_ambiguous"),
        ({"gnr": "164/123, 164/124"}, "gnr property_invalid"),
        ({"gnr": "2026-07-12"}, "gnr property_invalid"),
        ({"gnr": "164.12"}, "gnr property_invalid"),
    ],
)
def test_unclear_property_numbers_are_not_guessed(cells: dict[str, str], problem: str) -> None:
    assert read(WORDS, **cells) == (None, [problem])


def test_a_utility_with_several_municipalities_needs_the_number() -> None:
    several = replace(WORDS, municipalities=["4601", "4602"])
    assert read(several, kommunenr="Fjordby") == (None, ["kommunenr kommunenr_invalid"])


def test_words_are_normalised() -> None:
    assert read(status="avsla\u030att\u200e")[1] == []


def test_a_text_that_is_shortened_gets_a_remark() -> None:
    case, problems = read(title="x" * 201)
    assert (case is not None, problems) == (True, ["title shortened"])


def test_the_most_exact_header_wins() -> None:
    header = ["Dato", "Mottatt", "Adresse", "Sted", "Søker", "Foretak"]
    assert columns_of(header) == [None, "received", "address", None, None, "firm"]


@pytest.mark.parametrize("written", ["gnr 164 bnr 123 og bnr 124", "4601-164/123/1/2/3"])
def test_a_property_with_too_many_numbers_is_not_guessed(written):
    assert read(gnr=written) == (None, ["gnr property_invalid"])


def test_a_first_number_that_may_be_the_municipality_is_not_guessed():
    assert read(replace(WORDS, municipalities=["0301"]), gnr="301/164/123") == (
        None,
        ["gnr property_ambiguous"],
    )


def test_a_row_may_be_from_today_fill_its_title_and_repeat_a_number():
    case, problems = read(received="2026-03-02", title="x" * 200, gnr="164/123/1/2", bnr="123")
    assert (case.place.key, problems) == ("4601-164/123/1/2", [])
