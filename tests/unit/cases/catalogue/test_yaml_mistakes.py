"""A mistake in a case type's YAML is reported at its line, and any text survives an export."""

from __future__ import annotations

import hypothesis
import pytest
from hypothesis import strategies as st

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.export import to_yaml
from services.cases.catalogue.faults import CatalogueInvalid
from services.cases.catalogue.files import read_type
from tests.support.documentation import example

SOURCE = example("case-types.md", "yaml")


@pytest.mark.parametrize(
    ("right", "wrong", "code"),
    [
        ("- name: has_overflow", "  name: has_overflow", "repeated_key"),
        ("  - name: valve_number", "fields:\n      - name: valve_number", "repeated_key"),
        ("en: Area}", "nb: Area}", "repeated_key"),
        ("topic: discharge", "closes_at: 2027-06-31T00:00:00+02:00", "impossible_date"),
        ("topic: discharge", "opens_at: 2027-02-29", "impossible_date"),
        ("topic: discharge", "opens_at: 2027-06-30T24:00:00+02:00", "impossible_date"),
        ("Mål overflaten", "M\ufffdl overflaten", "not_utf8"),
        ("Mål overflaten", "MÃ¥l overflaten", "not_utf8"),
        ("Mål overflaten", "Mål\voverflaten", "not_yaml"),
        ("unit: m²", 'unit: "m\\0"', "wrong_value"),
        ("minimum: 1", "minimum: 1:30", "wrong_value"),
        ("minimum: 1", "minimum: .nan", "wrong_value"),
        ("version: 1001", "version: 20270101001", "wrong_value"),
        ("type: number", "type: [number]", "wrong_value"),
        ("only: [photos]", "only: [[photos]]", "wrong_value"),
        ("only: [photos]", "only:", "wrong_value"),
        ("only: [photos]", "with: {photos: true}", "wrong_value"),
    ],
)
def test_a_mistake_is_reported_at_its_line(right, wrong, code):
    with pytest.raises(CatalogueInvalid) as invalid:
        CaseType(read_type(SOURCE.replace(right, wrong)))
    line = SOURCE[: SOURCE.index(right)].count("\n") + 1
    assert [(each.code, each.line) for each in invalid.value.faults] == [(code, line)]


def test_a_steps_only_question_is_not_lost_without_its_dash():
    step = "  - key: more\n    title: {nb: Mer}\n    fields:\n      block: dates\nquick:"
    with pytest.raises(CatalogueInvalid, match=r"steps\.more\.fields: wrong_value"):
        read_type(SOURCE.replace("quick:", step))


def test_a_leading_zero_is_not_octal():
    read = CaseType(read_type(SOURCE.replace("minimum: 1", "minimum: 010")))
    assert read.fields["area"].minimum == 10


TRICKY = [
    "=",
    "{time}",
    "{a}",
    "\x85",
    "\u2028",
    "\ufffd",
    "Ã¥",
    "\ufeff",
    "\n",
    " ",
    "'",
    "😀",
    "\\",
]
LOOKALIKES = ["010", "09", "no", "~", "<<", "2027-06-31", "1:30", "1e3", "# ", ": ", "ord " * 40]
PIECES = st.sampled_from(TRICKY + LOOKALIKES) | st.characters(codec="utf-8", min_codepoint=1)


@hypothesis.given(st.lists(st.lists(PIECES).map("".join), min_size=5))
@hypothesis.example([*TRICKY, *LOOKALIKES])
@hypothesis.settings(max_examples=40)
def test_any_text_is_imported_as_it_was_exported(texts):
    assert read_type(to_yaml({"keywords": texts})) == {"keywords": texts}
