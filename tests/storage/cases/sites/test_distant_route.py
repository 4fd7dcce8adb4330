"""A route that is drawn away from its property is questioned."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.drafts import CheckCase
from tests.storage.cases.complete_forms import PROPERTY
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import FIRM

HOUSE = {**PROPERTY, "lat": 60.39, "lon": 5.32}


@pytest.mark.parametrize(
    ("place", "lat", "expected"),
    [(HOUSE, 60.3905, []), (HOUSE, 60.395, [("off_property", "557")]), (PROPERTY, 60.3915, [])],
)
def test_the_distance_is_to_the_line_and_not_its_ends(driver: Driver, place, lat, expected) -> None:
    route = [[{"lat": lat, "lon": 5.31}, {"lat": lat, "lon": 5.33}]]
    draft = driver.draft("SAN", properties=[place], route=route)
    warnings = driver.request(CheckCase(case_id=draft.case_id), FIRM).warnings
    assert [(each.code, each.value) for each in warnings if each.field == "route"] == expected
