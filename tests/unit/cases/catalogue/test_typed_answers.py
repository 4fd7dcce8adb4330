"""Answers as people type and paste them."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

import pytest

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.receipt import answers_for_receipt, kind_of_work, stated_answers
from services.cases.contract.errors import InvalidForm
from tests.unit.cases.catalogue.test_answers import PLACE, RORM, SAN, TYPES


def codes(field: str, value: Any) -> list[str]:
    with pytest.raises(InvalidForm) as refusal:
        (RORM if field in RORM.fields else SAN).normalise({field: value})
    return [error.code for error in refusal.value.errors]


@pytest.mark.parametrize("day", ["0026-12-12", "0202-01-01", "9999-12-31"])
def test_an_impossible_year_is_refused(day: str) -> None:
    assert codes("planned_start", day) == ["year_out_of_range"]


def test_a_line_break_counts_once_and_separates_words() -> None:
    limit = RORM.fields["description"].max_length
    assert limit
    lines = ["x" * (limit - 38), *"y" * 19]
    assert RORM.normalise({"description": "\r\n".join(lines)}) == {"description": "\n".join(lines)}
    assert RORM.normalise({"description": "to\vtre", "own_reference": "to\vtre"}) == {
        "description": "to\ntre",
        "own_reference": "to tre",
    }


@pytest.mark.parametrize(
    ("field", "typed", "stored"),
    [
        ("owner_mobile", "\u202a+47 912 34 567\u202c", "+4791234567"),
        ("owner_mobile", "912\u202f34\u2009567", "+4791234567"),
        ("owner_mobile", "+47 912\u201334\u2011567", "+4791234567"),
        ("owner_mobile", "Tlf.: 912 34 567", "+4791234567"),
        ("owner_orgnr", "\u200e923\u2009609\u2009016", "923609016"),
        ("owner_orgnr", "923.609.016", "923609016"),
        ("owner_orgnr", "Org.nr. 923 609 016", "923609016"),
        ("owner_orgnr", "Organisasjonsnummer: NO-923609016-MVA", "923609016"),
        ("owner_email", "\u202aola@firma.example\u202c", "ola@firma.example"),
        ("pipe_length", "\u202a12,5 m\u202c", 12.5),
        ("planned_start", "\u200e2026-12-01", "2026-12-01"),
        ("description", "a\0b", "ab"),
        (
            "properties",
            [{"kommunenr": "\u200e4601", "gnr": "1\u200b", "bnr": "2", "address": "Vei\v1\0"}],
            [{**PLACE, "fnr": 0, "snr": 0, "address": "Vei 1"}],
        ),
    ],
)
def test_pasted_values_are_accepted(field: str, typed: Any, stored: Any) -> None:
    assert RORM.normalise({field: typed}) == {field: stored}


@pytest.mark.parametrize("typed", ["1.200", "12.500 m2", "1.000", "\u200e100.000 m²"])
def test_point_before_three_digits_is_ambiguous(typed: str) -> None:
    assert codes("sealed_surface", typed) == ["number_ambiguous"]


@pytest.mark.parametrize(
    ("typed", "stored"),
    [("1.2", 1.2), ("0.125", 0.125), ("1,200", 1.2), ("1.200,5", 1200.5), ("1,200.5", 1200.5)],
)
def test_unambiguous_number_is_accepted(typed: str, stored: float) -> None:
    assert SAN.normalise({"sealed_surface": typed}) == {"sealed_surface": stored}


def test_the_receipt_shows_every_decimal() -> None:
    answers = {"work_kind": "repair", "pipe_length": 12345.6789}
    [_, (_, shown)] = answers_for_receipt(RORM, answers, {})["summary"]
    assert shown == "12\xa0345,6789 m"


@pytest.mark.parametrize(
    "typed", ["<ola@firma.example>", "ola@firma.example;", "ola@firma..example", "o@firma.example."]
)
def test_an_impossible_email_address_is_refused(typed: str) -> None:
    assert codes("owner_email", typed) == ["email_invalid"]


def test_stored_rows_that_fail_a_newer_rule_become_unfinished() -> None:
    source = deepcopy(TYPES["PLUG"].source)
    [plugs] = [
        each for step in source["steps"] for each in step["fields"] if each["name"] == "plugs"
    ]
    plugs["columns"] += [
        {"name": "depth", "type": "number", "label": plugs["label"]},
        {"name": "tight", "type": "yes_no", "label": plugs["label"]},
    ]
    kind = CaseType(source)
    stored = {"plugs": [{"plugged_on": "0026-12-12", "depth": 1.125, "tight": True}]}
    assert kind.read_draft(kind.outdated_as_typed(stored)) == (
        {},
        {"plugs": [{"plugged_on": "0026-12-12", "depth": "1,125", "tight": "yes"}]},
    )


def test_a_draft_does_not_retain_unfinished_text_with_a_nul_character():
    with pytest.raises(InvalidForm) as refusal:
        RORM.read_draft({"pipe_length": "tolv\0", "planned_start": "snart"})
    assert [error.field for error in refusal.value.errors] == ["pipe_length"]


def test_a_letter_states_the_specifications_and_the_owner_sees_only_the_kind_of_work():
    answers = {"work_kind": "repair", "pipe_services": ["water"], "description": "Lekk rør"}
    assert len(stated_answers(RORM, answers)) == 2
    [line] = kind_of_work(RORM, answers).splitlines()
    assert "Reparasjon" in line


def test_only_free_text_is_searched():
    found = RORM.text_answers({"work_kind": "repair", "description": "Lekk rør"})
    assert [text for _, text in found] == ["Lekk rør"]
