"""The answer to a deficiency letter can change fields that the letter did not ask about."""

import re

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.deficiencies import RequestInformation, SupplementCase
from services.cases.contract.operations.reading import GetCase


@pytest.fixture
def reply(life):
    missing = [{"code": "clarify", "text": "Hvor går ledningen?"}]
    case = life.others.call(RequestInformation(**life.on, missing=missing))
    answers = [{"item_id": case.deficiencies[0].items[0].item_id, "text": "Langs gjerdet"}]

    def send(**values):
        return life.others.call(SupplementCase(**life.on, answers=answers, values=values), "a")

    return send


def test_staff_and_the_journal_see_the_change(life, reply):
    assert "Endre noe annet" in life.town.shown(f"/saker/{life.town.case_id}", "a")
    reply(responsible_name="Nora Ny")

    page = life.town.shown(f"/saker/{life.town.case_id}")
    assert "Fagansvarlig for utførelsen Ikke etterspurt Før" in page
    assert "Nora Ny" in life.town.read(life.town.entries()[-1])


@pytest.mark.parametrize(
    ("values", "field"),
    [
        ({"own_reference": "Ny"}, "own_reference"),
        ({"site_plan": []}, "site_plan"),
        ({"responsible_name": None}, "responsible_name"),
        ({"responsible_mobile": "12"}, "responsible_mobile"),
        ({"subscription": "end"}, "ended_reason"),
        ({"responsible_name": "Nora Ny", "crosses_other_land": True}, "crosses_other_land"),
    ],
)
def test_a_change_that_is_invalid_or_leaves_the_form_incomplete_is_refused(
    life, reply, values, field
):
    with pytest.raises(RemoteRefusal) as refused:
        reply(**values)

    assert [each.field for each in refused.value.errors] == [f"values.{field}"]
    assert life.call("a", GetCase(**life.on)).status == "information_requested"


def test_no_field_changes_without_a_letter(life):
    change = SupplementCase(**life.on, text="Ny", values={"responsible_name": "Nora Ny"})

    with pytest.raises(RemoteRefusal, match="EmptyAnswer"):
        life.call("a", change)


def test_a_property_outside_the_utilitys_area_is_refused(reply):
    with pytest.raises(RemoteRefusal) as refused:
        reply(properties=[{"kommunenr": "5607", "gnr": 8, "bnr": 112}])

    [error] = refused.value.errors
    assert (error.field, error.code) == ("values.properties.0.kommunenr", "outside_area")


@pytest.mark.parametrize("is_requested", [True, False])
def test_an_end_before_the_start_is_refused_with_the_rules_text(life, is_requested):
    target = "planned_end" if is_requested else "responsible_name"
    missing = [{"code": "correct_field", "text": "Rett dette", "target": target}]
    item = life.others.call(RequestInformation(**life.on, missing=missing)).deficiencies[0].items[0]
    path = f"/saker/{life.town.case_id}/svar"
    name = f"answers.{item.item_id if is_requested else 'other-planned_end'}"
    shown = life.town.post(path, {"go": "other", "other_field": "planned_end"}, who="a").text
    seen = re.search(rf'name="{name}.seen"\s+value="(.*?)"', shown)[1]
    form = {f"answers.{item.item_id}.text": "Rettet", f"{name}.seen": seen}

    refused = life.town.post(path, form | {f"{name}.value": "2027-01-31"}, who="a")
    assert "Arbeidet kan ikke være ferdig før det har startet." in refused.text
    assert life.town.post(path, form | {f"{name}.value": "2027-02-01"}, who="a").is_redirect


def test_another_firm_answers_but_changes_nothing_else(life):
    life.join("b")
    missing = [{"code": "clarify", "text": "Hvor går ledningen?"}]
    case = life.others.call(RequestInformation(**life.on, missing=missing))
    answers = [{"item_id": case.deficiencies[0].items[0].item_id, "text": "Langs gjerdet"}]
    reply = SupplementCase(**life.on, answers=answers, values={"owner_email": "bo@liv.example"})

    assert life.town.refusal("b", reply) == "NotYourPart"
    assert "Endre noe annet" not in life.town.shown(f"/saker/{life.town.case_id}", "b")
    life.call("b", reply.model_copy(update={"values": {}}))
    assert "Bo Rør AS har sendt inn mer" in life.town.mail_to("staff@liv.example")[-1]
