"""What the gateway refuses before it calls a service, and the cause that it names."""

from __future__ import annotations

import re

import pytest

from gateway.features.documents.operator import redaction
from gateway.features.staff_cases.operator import letters
from services.cases.contract.operations.deficiencies import RequestInformation
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.types.deficiencies import MissingItem
from tests.storage.lives.other_cases import days
from tests.storage.lives.test_water_left_off import reported


@pytest.mark.parametrize(
    ("who", "path", "form", "cause"),
    [
        ("staff", "/priser", {"amount": "12,505"}, "Skriv et beløp fra 0 til 10 millioner"),
        ("staff", "/priser", {"amount": "10000001"}, "Skriv et beløp fra 0 til 10 millioner"),
        ("staff", letters.PATH, {"go": "sent"}, "Kryss av for minst ett brev"),
        ("a", "/sjekk-innmaling", {}, "Velg en fil."),
    ],
)
def test_a_refused_form_names_the_cause(life, who, path, form, cause):
    page = life.town.post(path, form, who=who)
    assert (page.status_code, cause in page.text) == (422, True)


def test_a_signed_authority_needs_a_file(life):
    assert life.town.post(f"/saker/{life.case.case_id}/fullmakt", {}, who="a").status_code == 422


def test_a_paper_reply_says_which_items_it_answers_and_how(life):
    on = {"case_id": life.others.register().case_id}
    life.others.call(AssignCase(**on))
    asked = life.others.call(RequestInformation(**on, missing=[MissingItem(text="Kart")]))
    path, form = (
        f"/saker/{asked.case_id}/fra-sokeren",
        {"received_on": str(days(0)), "has_items": "1"},
    )
    ticked = form | {"items": asked.deficiencies[0].items[0].item_id}

    assert (
        "Kryss av for punktene som er besvart." in life.town.post(f"{path}/supplement", form).text
    )
    assert "Skriv hva søkeren svarte, eller" in life.town.post(f"{path}/supplement", ticked).text
    assert life.town.post(f"{path}/decide", form).status_code == 404


def test_only_a_shielded_entry_of_the_case_can_be_redacted(life):
    def status(case_id):
        return life.town.get(
            "staff", redaction.PATH.format(case_id=case_id, document_id=entry)
        ).status_code

    entry = life.entries[0].document_id
    assert status(life.case.case_id) == 409
    life.shield(entry)
    assert (status(life.case.case_id), status(life.others.register().case_id)) == (200, 404)


@pytest.mark.parametrize("box", ["5.4,60.3,5.3,60.4", "5.3,60.3,5.4,91", "Bergen"])
def test_map_features_need_a_valid_box(life, box):
    reply = life.town.get("staff", f"/api/v1/operator/map-features?bbox={box}")
    assert [each["code"] for each in reply.json()["errors"]] == ["layer_bbox"]


def test_an_unknown_export_is_not_an_empty_file(life):
    assert life.town.get("staff", "/api/v1/operator/meter-exports/7.xlsx").status_code == 404


def test_no_read_route_fails_on_the_longest_id_that_the_api_accepts(life, reader):
    failed = [
        (who, route)
        for route in reader.routes
        if "{" in route
        for who in ("staff", "a")
        if life.town.get(who, re.sub("{.*?}", "0" * 100, route)).status_code == 500
    ]
    assert failed == []


def test_an_incident_with_a_position_abroad_can_be_handled(life, reader):
    reference = reported(life, lat=5.32, lon=60.39)
    routes = [x for x in reader.routes if re.findall("{.*?}", x) == ["{reference}"]]
    replies = {x: life.town.get("staff", x.format(reference=reference)) for x in routes}
    assert [x for x, reply in replies.items() if reply.is_server_error] == []
    assert "Kaien 2" in replies["/hendelser/{reference}"].text
