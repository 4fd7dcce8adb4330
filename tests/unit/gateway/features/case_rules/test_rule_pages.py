"""The pages for routing and acceptance rules."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.case_rules import (
    AddCaseRule,
    ListCaseRuleVersions,
)
from services.cases.contract.types.case_rules import CaseRuleVersions, CaseRuleView
from services.chassis import clock

pytestmark = pytest.mark.anyio


def rule(name, *, enabled=True):
    return CaseRuleView(
        rule_id=name,
        kind="routing",
        version=1,
        terms={"name": name, "enabled": enabled},
        type_title=None,
        zone_names=[],
        conditions=[],
        to_zone_name="",
        to_caseworker=None,
        faults=["type_missing"],
        saved_at=clock.now(),
        saved_by={"person_id": "sigrid", "name": "Sigrid"},
    )


async def test_a_deleted_rule_has_no_form(as_staff, bus):
    bus.answer(ListCaseRuleVersions, CaseRuleVersions(items=[rule("nord")], deleted=True))
    page = await as_staff.get("/regler/nord")
    assert (page.status_code, 'name="name"' in page.text) == (200, False)


async def test_a_question_without_a_chosen_answer_is_no_condition(as_staff, bus):
    form = {
        "name": "Nord",
        "to_zone": "nord",
        "answers.work": "new",
        "answers.size": "",
        "seen": "",
    }
    await as_staff.post("/regler/ny?code=RORM", data=form)
    assert bus.of(AddCaseRule)[0].request.answers == {"work": ["new"]}
