"""Names that the first release offered still work; see docs/compatibility.md."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from tests.journeys.cases import sent_in
from tests.journeys.test_main_job_api import attach_and_submit, draft, the_letter
from tests.journeys.visitor import API, Visitor
from tests.support.waiting import until

Staff = Callable[[str], Visitor]


def test_ball_is_returned_and_filters(firm_admin: Visitor) -> None:
    ours, theirs = draft(firm_admin), sent_in(firm_admin, "RORM")
    assert (firm_admin.get(f"/cases/{ours}")["ball"], theirs["ball"]) == ("firm", "utility")

    rows = firm_admin.get("/cases?ball=firm")["items"]
    assert {row["ball"] for row in rows} == {"firm"}
    assert ours in [row["case_id"] for row in rows]
    rows = firm_admin.get("/cases?ball=firm&waiting_on=utility")["items"]
    assert {row["ball"] for row in rows} == {"utility"}
    assert firm_admin.refused("GET", "/cases?ball=anybody")[0] == 422

    number = until(lambda: firm_admin.get(f"/cases/{theirs['case_id']}")["number"], what="number")
    assert number in firm_admin.request("GET", "/cases.csv?ball=utility").text
    assert number not in firm_admin.request("GET", "/cases.csv?ball=firm").text


@pytest.mark.parametrize("name", ["ball", "waiting_on"])
def test_a_saved_view_has_both_names(firm_admin: Visitor, name: str) -> None:
    view = firm_admin.post("/saved-views", {"name": "Hos oss", "filters": {name: "firm"}})
    firm_admin.request_json("DELETE", f"/saved-views/{view['view_id']}")
    assert (view["filters"]["ball"], view["filters"]["waiting_on"]) == ("firm", "firm")


def test_deprecated_deeds_route_returns_the_activity(firm_admin: Visitor) -> None:
    draft(firm_admin)
    deeds = firm_admin.get("/me/deeds?limit=1")
    assert len(deeds["items"]) == 1
    assert deeds == firm_admin.get("/me/activity?limit=1")


@pytest.mark.parametrize("with_letters", [True, False])
def test_with_letters_decides_whether_the_receipt_is_shielded_too(
    firm_admin: Visitor, staff: Staff, with_letters: bool
) -> None:
    caseworker, case_id = staff("caseworker"), draft(firm_admin)
    attach_and_submit(firm_admin, case_id)
    receipt = until(lambda: the_letter(firm_admin, case_id, "receipt"), what="the receipt")
    documents = firm_admin.get(f"/cases/{case_id}/documents")["items"]
    attachment = next(
        each for each in documents if each["direction"] == "incoming" and not each["record"]
    )
    basis = caseworker.get("/operator/legal-bases")["items"][0]["code"]
    body = {"basis": basis, "reason": "Gjelder naboens helse.", "with_letters": with_letters}

    caseworker.post(f"/operator/documents/{attachment['document_id']}/shield", body)
    assert firm_admin.refused("GET", f"/documents/{attachment['document_id']}")[0] == 404
    assert (the_letter(firm_admin, case_id, "receipt") is None) == with_letters

    caseworker.post(
        f"/operator/documents/{receipt['document_id']}/shield", body
    )  # no confirmation flag
    assert the_letter(firm_admin, case_id, "receipt") is None


def test_openapi_document_marks_them_as_deprecated(firm_admin: Visitor) -> None:
    firm_admin.compares = False  # the OpenAPI document omits its own route
    document = firm_admin.get("/openapi.json")
    paths, schemas = document["paths"], document["components"]["schemas"]
    assert paths[f"{API}/me/deeds"]["get"]["deprecated"]
    for path in ("/cases", "/cases.csv"):
        parameters = paths[API + path]["get"]["parameters"]
        assert [each["name"] for each in parameters if each.get("deprecated")] == ["ball"]
    for schema in ("CaseRow", "LabelledCase", "CaseFilters"):
        assert schemas[schema]["properties"]["ball"]["deprecated"]
    assert schemas["ShieldDocumentBody"]["properties"]["with_letters"]["deprecated"]
