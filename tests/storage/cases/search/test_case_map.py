"""The case map: a case's own locations and the nearby cases that the user may see."""

from __future__ import annotations

from typing import Any

from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.endings import AcceptNotice
from services.cases.contract.operations.maps import GetCaseMap
from services.cases.contract.types.case import CaseView
from services.chassis.geometry import METRES_PER_DEGREE
from services.chassis.messages import Actor
from tests.storage.cases.driver import Driver
from tests.storage.cases.parties.test_parties import know
from tests.storage.cases.parties.test_transfers import transfer
from tests.storage.cases.people import CASEWORKER, FIRM, STRANGER

HERE = (60.39292, 5.3221)


def place(north: float = 0, **changes: Any) -> dict[str, Any]:
    """Return a property `north` metres north of `HERE`."""
    plot = {"kommunenr": "4601", "gnr": 164, "bnr": 123, "address": "Eksempelveien 14"}
    return {**plot, "lat": HERE[0] + north / METRES_PER_DEGREE, "lon": HERE[1], **changes}


def around(driver: Driver, case: CaseView, actor: Actor) -> set[str]:
    """Return the ids of the nearby cases shown to `actor`."""
    shown = driver.request(GetCaseMap(case_id=case.case_id), actor).features
    return {each.properties.case_id for each in shown if each.properties.kind == "nearby"}


def test_a_place_is_geojson_with_the_longitude_first(driver: Driver) -> None:
    second = place(lat=None, lon=None, address="")
    case = driver.submitted(properties=[place(), second])
    found = driver.request(GetCaseMap(case_id=case.case_id), FIRM).model_dump(mode="json")
    [feature] = found["features"]
    assert (found["type"], feature["type"]) == ("FeatureCollection", "Feature")
    assert feature["geometry"] == {"type": "Point", "coordinates": [HERE[1], HERE[0]]}
    assert feature["properties"]["label"] == "Eksempelveien 14"


def test_staff_see_all_open_cases_nearby_and_a_firm_its_own(driver: Driver) -> None:
    case = driver.submitted(properties=[place()])
    own = driver.submitted(properties=[place(100)])
    others = driver.submitted(actor=STRANGER, properties=[place(-250)])
    driver.submitted(properties=[place(310)])
    driver.submitted(properties=[place(lon=HERE[1] + 0.01)])
    driver.draft(properties=[place(10)])
    building = driver.assigned(properties=[place(30)])
    driver.request(AcceptNotice(case_id=building.case_id), CASEWORKER)
    ended = driver.submitted(properties=[place(20)])
    driver.request(WithdrawCase(case_id=ended.case_id), FIRM)
    assert around(driver, case, CASEWORKER) == {own.case_id, others.case_id, building.case_id}
    assert around(driver, case, FIRM) == {own.case_id, building.case_id}


def test_case_without_coordinates_has_no_map_features(driver: Driver) -> None:
    case = driver.submitted()
    assert driver.request(GetCaseMap(case_id=case.case_id), CASEWORKER).features == []


def test_former_firm_sees_the_cases_location_but_no_nearby_cases(driver: Driver) -> None:
    case = driver.assigned(properties=[place()])
    driver.submitted(properties=[place(10)])
    know(driver)
    driver.request(transfer(case), CASEWORKER)
    shown = driver.request(GetCaseMap(case_id=case.case_id), FIRM).features
    assert [each.properties.kind for each in shown] == ["property"]


def test_a_route_is_shown_as_a_line(driver: Driver) -> None:
    route = [[{"lat": 60.39, "lon": 5.31}, {"lat": 60.39, "lon": 5.311}]]
    case = driver.draft("SAN", properties=[place()], route=route)
    features = driver.request(GetCaseMap(case_id=case.case_id), FIRM).features
    assert [each.geometry.type for each in features] == ["Point", "LineString"]
