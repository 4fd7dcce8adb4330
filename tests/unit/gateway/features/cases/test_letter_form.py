"""Parsing of the deficiency letter form."""

from __future__ import annotations

import pytest
from starlette.datastructures import FormData

from gateway.features.cases.case_forms import FORMS
from gateway.ui.forms import PostedForm, validate
from services.chassis.messages import InvalidRequest


def _written(**changes: str) -> PostedForm:
    row = {"code": "missing_document", "reason": "missing", "target": "", "text": "", "mark": ""}
    fields = {f"missing.0.{name}": value for name, value in {**row, **changes}.items()}
    return PostedForm(FormData({**fields, "missing.1.text": "Kum mangler", "severity": "minor"}))


def test_untouched_item_is_skipped_and_partial_item_requires_text() -> None:
    letter, read = FORMS["mangelbrev"]
    requested = validate(letter, {"case_id": "c", **read(_written())})
    assert [each["text"] for each in requested.model_dump()["missing"]] == ["Kum mangler"]
    for begun in ({"code": "replace_document"}, {"reason": "illegible"}, {"target": "sketch"}):
        with pytest.raises(InvalidRequest) as refused:
            validate(letter, {"case_id": "c", **read(_written(**begun))})
        assert [each.field for each in refused.value.errors] == ["missing.0.text"]


def test_ticked_items_follow_the_typed_ones_and_a_dropped_row_is_left_out() -> None:
    ticked = ("standard", "code=clarify&reason=illegible&target=sketch&text=A+%26+B")
    rows = [("missing.0.text", "Ut"), ("missing.0.drop", "yes"), ("missing.1.text", "Kum")]
    missing = FORMS["mangelbrev"][1](PostedForm(FormData([ticked, *rows])))["missing"]
    assert [(each["text"], each["target"]) for each in missing] == [
        ("Kum", ""),
        ("A & B", "sketch"),
    ]


def test_ticked_texts_are_added_to_a_proposal_once() -> None:
    typed = [("text", "Egen."), ("conditions", "Mål inn"), ("legal_basis", "§ 1")]
    ticked = [
        ("text", "Standard."),
        ("conditions", "Mål inn"),
        ("undocumented", "Følg normen"),
        ("legal_basis", "§ 2"),
    ]
    form = PostedForm(FormData([*typed, *((f"standard.{name}", text) for name, text in ticked)]))
    read = FORMS["foresla"][1](form)
    assert (read["text"], read["legal_basis"]) == ("Egen.\n\nStandard.", "§ 1\n§ 2")
    assert (read["conditions"], read["undocumented"]) == (["Mål inn"], ["Følg normen"])


def test_a_form_without_the_legal_basis_field_leaves_the_default_to_the_service() -> None:
    read = FORMS["vedtak"][1]
    assert read(PostedForm(FormData(outcome="refused")))["legal_basis"] is None
    assert read(PostedForm(FormData(outcome="refused", legal_basis="")))["legal_basis"] == ""
