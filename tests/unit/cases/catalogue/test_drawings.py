"""Lines and areas that are drawn in a form."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.cases.contract.errors import InvalidForm

ORDER = next(CaseType(source) for source in read_types() if source["code"] == "VAKART")
CORNERS = [{"lat": 60.39, "lon": lon} for lon in (5.32, 5.33, 5.34)]


def test_area_is_stored_as_drawn() -> None:
    typed = [[{"lat": "60.39", "lon": str(corner["lon"])} for corner in CORNERS]]
    assert ORDER.normalise({"map_area": typed}) == {"map_area": [CORNERS]}
    [(field, corners)] = ORDER.drawings({"map_area": [CORNERS]})
    assert (field.name, [corner.model_dump() for corner in corners]) == ("map_area", CORNERS)


@pytest.mark.parametrize(
    "wrong",
    [
        "ved brua",
        [CORNERS[:2]],
        [[*CORNERS, {"lat": 5.32, "lon": 60.39}]],
        [[*CORNERS, {"lat": "nan", "lon": 5}]],
        [CORNERS] * 11,
        [CORNERS * 67],
    ],
    ids=("words", "two corners", "turned round", "no number", "too many", "too long"),
)
def test_invalid_area_gives_one_error_on_its_field(wrong: Any) -> None:
    with pytest.raises(InvalidForm) as refused:
        ORDER.normalise({"map_area": wrong})
    assert [(each.field, each.code) for each in refused.value.errors] == [
        ("map_area", "drawing_invalid")
    ]
