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
    asked = validate(letter, {"case_id": "c", **read(_written())})
    assert [each["text"] for each in asked.model_dump()["missing"]] == ["Kum mangler"]
    for begun in ({"code": "replace_document"}, {"reason": "illegible"}, {"target": "sketch"}):
        with pytest.raises(InvalidRequest) as refused:
            validate(letter, {"case_id": "c", **read(_written(**begun))})
        assert [each.field for each in refused.value.errors] == ["missing.0.text"]
