"""Validation of a case type's one-page form, and its place in the catalogue."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.comparison import requires_renewal
from services.cases.catalogue.faults import CatalogueInvalid
from tests.unit.cases.catalogue.test_catalogue_checks import (
    CHOICE,
    DEPENDENT,
    GOOD,
    PROPERTIES,
    TEXT,
)


def _field(name: str, of_type: str, **more: Any) -> dict[str, Any]:
    return {"name": name, "type": of_type, "label": TEXT, "help": TEXT, **more}


FIELDS = [
    PROPERTIES,
    CHOICE,
    DEPENDENT,
    _field("day", "date"),
    _field("depth", "number", maximum=5),
    _field("photos", "attachment", kind="FOTO", accept=["image/jpeg"]),
    _field("deed", "attachment", kind="FULLMAKT", accept=["application/pdf"]),
    _field("route", "line", required_when={"kind": ["b"]}),
]
WIZARD = {**GOOD, "steps": [{"key": "work", "title": TEXT, "fields": FIELDS}]}
QUICK = {
    "title": TEXT,
    "ask": ["properties", "more"],
    "scan": {"more": {"into": "photos", "title": TEXT}},
    "preset": {"kind": "a", "day": "today", "depth": 1.5},
}


def _with(**changes: Any) -> CaseType:
    return CaseType({**WIZARD, "quick": {**QUICK, **changes}})


def test_the_catalogue_lists_the_one_page_form() -> None:
    now = datetime(2026, 3, 2, tzinfo=UTC)
    listed = _with().summary(now).quick
    assert listed is not None
    assert listed.model_dump() == QUICK
    assert CaseType(WIZARD).summary(now).quick is None


def test_adding_a_one_page_form_does_not_force_drafts_to_upgrade() -> None:
    assert not requires_renewal(CaseType(WIZARD), _with())


def test_an_asked_field_may_depend_on_another_asked_field() -> None:
    assert _with(ask=["properties", "kind", "more"], preset={}).definition.quick


@pytest.mark.parametrize(
    ("changes", "code", "field"),
    [
        ({"ask": ["more", "missing"]}, "quick_unknown_field", "missing"),
        ({"preset": {"missing": "a"}}, "quick_unknown_field", "missing"),
        ({"ask": ["more", "more"]}, "stands_twice", None),
        ({"ask": ["more", "route"]}, "quick_field_type", "route"),
        ({"ask": ["day"], "scan": {}, "preset": {"kind": "b"}}, "quick_field_type", "route"),
        ({"preset": {}}, "quick_hidden", "more"),
        ({"preset": {"kind": "c"}}, "quick_preset", "kind"),
        ({"preset": {"kind": "a", "depth": 6}}, "quick_preset", "depth"),
        ({"preset": {"kind": "a", "day": "tomorrow"}}, "quick_preset", "day"),
        ({"preset": {"kind": "a", "photos": ["abc"]}}, "quick_preset", "photos"),
        ({"ask": ["properties"]}, "quick_scan", "more"),
        ({"scan": {"more": {"into": "deed", "title": TEXT}}}, "quick_scan_into", "deed"),
        ({"scan": {"more": {"into": "missing", "title": TEXT}}}, "quick_scan_into", "missing"),
    ],
)
def test_an_invalid_one_page_form_is_refused_with_the_field(
    changes: dict[str, Any], code: str, field: str | None
) -> None:
    with pytest.raises(CatalogueInvalid) as refused:
        _with(**changes)
    [found] = refused.value.faults
    assert (found.code, found.facts.get("field")) == (code, field)
    assert found.place.startswith("quick")
