"""The property page, its search and its API."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.properties import GetPropertyHistory
from services.cases.contract.operations.zones import GetServiceArea
from services.cases.contract.types.properties import PropertyHistory
from services.cases.contract.types.zones import ServiceArea
from services.documents.contract.operations import GetSurveyMap
from services.documents.contract.surveys import SurveyMap
from services.notify.contract.operations.property_incidents import ListPropertyIncidents
from services.notify.contract.types.property_incidents import PropertyIncidents
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.today.test_today import log_in

pytestmark = pytest.mark.anyio
PAGE, API = "/eiendommer/4601-16-12", "/api/v1/operator/properties/4601-16-12"
LINK = {"case_id": "c1", "number": "VA-2026-000001"}
TITLE = {"nb": "Rørleggermelding", "nn": "Røyrleggjarmelding", "en": "Plumber's notice"}


def day(number: int) -> datetime:
    return datetime(2026, 3, number, 10, tzinfo=UTC)


CASE: dict[str, Any] = {
    **LINK,
    "type": "RORM",
    "type_title": TITLE,
    "title": "<b>Ny ledning</b>",
    "status": "closed",
    "noted": False,
    "firm": {"firm_id": "f", "name": "Muffe AS", "orgnr": "311153056"},
    "created_at": day(1),
    "submitted_at": day(2),
    "decided_at": day(3),
    "started_at": day(5),
    "completed_on": day(5).date(),
}
ORDER = {"order_id": "o1", "number": "B-1", "case": LINK, "kind": "shut_off", "kind_title": TITLE}
METER = {"number": "7700", "state": "fitted"}
SEPARATOR = {"case": LINK, "type_title": TITLE, "status": "approved", "make": "Feller", "size": 4}
DUTIES = [{"label": TITLE, "due_at": day(20), "answered_at": at} for at in (None, day(8))]
HISTORY = PropertyHistory.model_validate(
    {
        "key": "4601-16-12",
        "kommunenr": "4601",
        "gnr": 16,
        "bnr": 12,
        "total": 1,
        "addresses": ["Storgata 1"],
        "positions": [{"lat": 60.39, "lon": 5.32}],
        "cases": [CASE],
        "meters": [{**METER, "reports": [{"case": LINK, "event": "fitted", "at": day(2)}]}],
        "separators": [{**SEPARATOR, "duties": DUTIES}],
        "orders": [{**ORDER, "status": "done", "created_at": day(3), "starts_at": day(4)}],
        "surveys": [
            {"case": LINK, "status": "approved", "delivered_at": day(7), "document_ids": ["a", "b"]}
        ],
    }
)
INCIDENT = {
    "reference": "A-000001",
    "reported_at": day(6),
    "severity": 1,
    "state": "resolved",
    "cause": None,
    "place": "Storgata 1",
    "description": "Vann i veien",
    "lat": 60.3901,
    "lon": 5.32,
    "matched_by": "address",
}
INCIDENTS = PropertyIncidents.model_validate({"items": [INCIDENT]})


@pytest.fixture(autouse=True)
def _history(bus: Bus) -> None:
    bus.answer(GetPropertyHistory, HISTORY)
    bus.answer(GetServiceArea, ServiceArea(municipalities=["4601"]))


async def test_the_timeline_merges_both_services(staff_client: AsyncClient, bus: Bus) -> None:
    bus.answer(ListPropertyIncidents, INCIDENTS)
    headers = log_in(bus, "duty_officer")
    view = (await staff_client.get(API, headers=headers)).json()
    assert [event["kind"] for event in view["timeline"]] == [
        *("separator_duty", "survey", "incident", "completed", "started", "order", "decided"),
        *("meter_fitted", "submitted"),
    ]
    requested = bus.of(ListPropertyIncidents)[0].request
    assert (requested.case_ids, requested.addresses) == (["c1"], ["Storgata 1"])
    assert requested.positions == [(60.39, 5.32)]
    page = (await staff_client.get(PAGE, headers=headers)).text
    for shown in ("/saker/c1", "7700", "Feller", "/bestillinger/o1", "/hendelser/A-000001"):
        assert shown in page
    assert "&lt;b&gt;Ny ledning" in page


async def test_without_notify_the_page_shows_the_rest_and_says_so(
    staff_client: AsyncClient, bus: Bus
) -> None:
    headers = log_in(bus, "duty_officer")
    view = (await staff_client.get(API, headers=headers)).json()
    assert (view["incidents"], view["unavailable"], view["total"]) == (None, ["incidents"], 1)
    page = (await staff_client.get(PAGE, headers=headers)).text
    assert "Vi får ikke hentet hendelser" in page
    assert "/saker/c1" in page


async def test_a_caseworker_gets_no_incidents(staff_client: AsyncClient, bus: Bus) -> None:
    bus.answer(ListPropertyIncidents, INCIDENTS)
    view = (await staff_client.get(API, headers=log_in(bus, "caseworker"))).json()
    assert (view["incidents"], view["unavailable"]) == (None, [])
    assert bus.of(ListPropertyIncidents) == []


async def test_a_property_in_another_municipality_has_no_incidents(
    staff_client: AsyncClient, bus: Bus
) -> None:
    elsewhere = PropertyHistory(key="0301-16-12", kommunenr="0301", gnr=16, bnr=12, addresses=["A"])
    bus.answer(GetPropertyHistory, elsewhere)
    bus.answer(ListPropertyIncidents, INCIDENTS)
    answer = await staff_client.get(API.replace("4601", "0301"), headers=log_in(bus, "auditor"))
    assert answer.json()["incidents"] == []


async def test_the_map_leaves_out_a_file_that_is_no_survey(
    staff_client: AsyncClient, bus: Bus
) -> None:
    point = {"geometry": {"type": "Point", "coordinates": [5.32, 60.39, 12.5]}}
    survey = SurveyMap.model_validate({"features": [{**point, "properties": {"code": "KUM"}}]})
    refused = RemoteRefusal("NotASurvey", "conflict")
    bus.answer(GetSurveyMap, lambda asked: survey if asked.document_id == "b" else refused)
    bus.answer(ListPropertyIncidents, INCIDENTS)
    answer = await staff_client.get(f"{API}/map", headers=log_in(bus, "duty_officer"))
    assert [each["properties"]["label"] for each in answer.json()["features"]] == [
        "gnr. 16 bnr. 12",
        "A-000001: Storgata 1",
        "VA-2026-000001: KUM",
    ]


@pytest.mark.parametrize("typed", ["16/12", " Gnr. 16 bnr. 12", "4601-16/12/0/3", "4601-16-12"])
async def test_a_cadastral_number_opens_the_property(
    staff_client: AsyncClient, bus: Bus, typed: str
) -> None:
    headers = log_in(bus, "caseworker")
    answer = await staff_client.get("/eiendommer", params={"q": typed}, headers=headers)
    assert answer.headers["location"] == PAGE


@pytest.mark.parametrize(
    ("served", "typed", "shown"),
    [
        (["4601", "4602"], "16/12", 'href="/eiendommer/4602-16-12"'),
        ([], "16/12", "Ta med kommunenummeret"),
        (["4601"], "0/12", "fra 1 og opp"),
        (["4601"], "?!", "fra 1 og opp"),
    ],
)
async def test_an_unclear_search_is_explained_and_retained(
    staff_client: AsyncClient, bus: Bus, served: list[str], typed: str, shown: str
) -> None:
    bus.answer(GetServiceArea, ServiceArea(municipalities=served))
    headers = log_in(bus, "caseworker")
    page = (await staff_client.get("/eiendommer", params={"q": typed}, headers=headers)).text
    assert shown in page
    assert f'value="{typed}"' in page


@pytest.mark.parametrize("key", ["16-12", "4601-0-12", "4601-16-100000", "4601-16-12%0A"])
async def test_a_malformed_key_is_refused(staff_client: AsyncClient, bus: Bus, key: str) -> None:
    headers = log_in(bus, "caseworker")
    assert (await staff_client.get(f"/eiendommer/{key}", headers=headers)).status_code == 404
    answer = await staff_client.get(f"/api/v1/operator/properties/{key}", headers=headers)
    assert [error["field"] for error in answer.json()["errors"]] == ["key"]


async def test_a_served_property_without_cases_has_its_incidents(as_staff, bus):
    bus.answer(GetPropertyHistory, HISTORY.model_copy(update={"cases": []}))
    bus.answer(ListPropertyIncidents, INCIDENTS)
    view = (await as_staff.get(API)).json()
    assert (len(view["incidents"]), view["unavailable"]) == (1, [])


async def test_work_without_a_reported_start_is_still_completed(as_staff, bus):
    bus.answer(
        GetPropertyHistory,
        PropertyHistory(**dict(HISTORY) | {"cases": [CASE | {"started_at": None}]}),
    )
    assert "completed" in [each["kind"] for each in (await as_staff.get(API)).json()["timeline"]]
