"""The list of layers. See docs/map-layers.md."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.map_layers import ListMapLayers
from services.cases.contract.types.map_layers import MapLayers, MapLayerView
from services.chassis import clock
from services.identity.contract.operations.utilities import ListUtilities
from services.identity.contract.types.utilities import MapCentre, Utilities, UtilityView
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize(("east", "is_questioned"), [(5.4, False), (11.4, True)])
async def test_a_table_in_the_next_utm_zone_is_questioned(staff_client, bus, east, is_questioned):
    names = {"utility": "fjordby", "name": "Fjordby", "short_name": "F", "duty_phone": "110"}
    utility = UtilityView(**names, centre=MapCentre(lat=60.4, lon=5.3))
    bus.answer(ListUtilities, Utilities(items=[utility]))
    texts = dict.fromkeys(("layer_id", "name", "code", "origin", "updated_by", "version"), "x")
    layer = MapLayerView(
        **texts,
        kind="pipes",
        source="file",
        objects=1,
        skipped=0,
        bounds=(5.2, 60.3, east, 60.5),
        updated_at=clock.now(),
    )
    empty = layer.model_copy(update={"layer_id": "empty", "bounds": None})
    bus.answer(ListMapLayers, MapLayers(items=[layer, empty]))
    administrator = SIGRID.model_copy(update={"roles": frozenset({"administrator"})})
    bus.open_session("admin", administrator, "operator")

    page = await staff_client.get("/kartlag", headers=by_cookie("admin"))
    assert page.status_code == 200
    assert ("km fra vannverket" in page.text) == is_questioned


async def test_an_import_needs_a_file(as_staff):
    form = {"name": "Vann", "kind": "pipes"}
    answer = await as_staff.post("/api/v1/operator/map-layers/file", data=form)
    assert [each["code"] for each in answer.json()["errors"]] == ["layer_no_file"]
