"""A notice that asks for a dispensation is not accepted in passing."""

import pytest

from services.cases.contract.operations.case_rules import AddCaseRule

ASKED = {"needs_dispensation": True, "dispensation_rule": "5.2", "dispensation_reason": "Fjell"}


@pytest.mark.parametrize("place", ["case", "queue"])
def test_one_press_does_not_accept_it(life, place):
    case = life.town.submit("RORM", **ASKED)
    path, token = f"/saker/{case.case_id}", life.others.reload(case).version_token
    if place == "case":
        answer = life.town.post(f"{path}/til-etterretning", {"version_token": token})
    else:
        form = {"do": "accept", "case_ids": case.case_id, f"token.{case.case_id}": token}
        answer = life.town.post("/", form)

    assert life.others.reload(case).status == "received"
    assert "ikke avgjort uten et vedtak" in answer.text
    assert "Svar på den i et vedtak" in life.town.shown(path)


def test_a_rule_accepts_only_the_notice_without_one(life):
    life.call("staff", AddCaseRule(kind="acceptance", name="Alle", case_type="RORM", enabled=True))
    cases = [life.town.submit("RORM", **answers) for answers in ({}, ASKED)]

    assert [life.others.reload(each).status for each in cases] == ["approved", "received"]
