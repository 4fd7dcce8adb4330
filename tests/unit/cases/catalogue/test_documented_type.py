"""docs/case-types.md: its example is a valid type, and its tables cover the format."""

from __future__ import annotations

from typing import get_args

from deploy.local.paths import ROOT
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.catalogue.files import read_type
from services.cases.contract.types.enums import FieldType, RuleKind
from tests.support.documentation import example

PROPERTY = {"kommunenr": "4601", "gnr": 164, "bnr": 123}


def test_the_example_requires_a_drawing_only_with_an_overflow() -> None:
    case_type = CaseType(read_type(example("case-types.md", "yaml")))

    def missing(*, has_overflow: bool) -> list[str]:
        values = {"properties": [PROPERTY], "area": 12, "has_overflow": has_overflow}
        return [each.field for each in case_type.find_problems(case_type.normalise(values))]

    assert missing(has_overflow=False) == []
    assert missing(has_overflow=True) == ["overflow_drawing"]


def test_the_page_names_every_key_field_type_and_rule() -> None:
    page = (ROOT / "docs" / "case-types.md").read_text("utf-8")
    keys = [field.alias or name for name, field in CaseTypeDefinition.model_fields.items()]
    names = [*keys, *get_args(FieldType), *get_args(RuleKind)]
    assert [name for name in names if f"`{name}`" not in page] == []
