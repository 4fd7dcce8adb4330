"""The demo's surveys match their applications, except the one that is built otherwise."""

from __future__ import annotations

from datetime import date
from random import Random

import pytest

from deploy.local.demo.history.forms import CONTENT, Form, Site, case_types
from deploy.local.demo.history.surveys import survey
from services.cases.surveys.permit import permit_of
from services.chassis.messages import Actor
from services.documents.surveys.comparison import compare
from services.documents.surveys.placed import place

FIRM = Actor(name="Ada Rørvik", firm_name="Fjordby Rør AS", firm_orgnr="311183133")


def outcomes(code: str, variant: dict[str, object]) -> list[str]:
    form = Form(case_types()[code], variant, Site.pick(Random(1)), FIRM)
    values = form.kind.normalise(form.values(date(2026, 9, 7), None))
    permit = permit_of(form.kind, values, {}).model_dump()
    result = compare(permit, {"survey": place(survey(form), "sosi", 25832)})
    return [each["outcome"] for each in result["aspects"]]


@pytest.mark.parametrize("code", ["RORM", "SAN", "HOVED"])
def test_ordinary_surveys_have_no_differences(code: str) -> None:
    for variant in CONTENT["types"][code]:
        found = outcomes(code, variant)
        assert found[0] == "match"
        assert "difference" not in found


def test_one_survey_differs_in_dimension_route_and_connection() -> None:
    found = outcomes("SAN", {**CONTENT["types"]["SAN"][0], "built_otherwise": True})
    assert found == ["difference", "match", "difference", "difference"]
