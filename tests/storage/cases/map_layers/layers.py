"""Helpers that import layers."""

from __future__ import annotations

from typing import Any

from services.cases.contract.operations.map_layers import (
    AddLayerObjects,
    FinishLayerImport,
    StartLayerImport,
)
from services.cases.contract.types.map_layers import LayerObject, MapLayerView
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import ADMINISTRATOR
from tests.support.map_layers import at, corner

PIPES: dict[str, Any] = {"name": "Ledninger", "kind": "pipes"}
AREAS: dict[str, Any] = {"name": "Sikringssoner", "kind": "areas"}


def pipe(north: float, name: str = "") -> LayerObject:
    """Return a pipe that runs a kilometre from west to east."""
    return LayerObject(paths=[[at(-500, north), at(500, north)]], name=name, dimension="160")


def place(east: float = 0, north: float = 0) -> list[dict[str, Any]]:
    """Return a form's properties."""
    return [{"kommunenr": "4601", "gnr": 164, "bnr": 123, **corner(east, north)}]


def begun(driver: Driver, *objects: LayerObject, **terms: Any) -> FinishLayerImport:
    """Store objects, and return the request that would finish their import."""
    import_id = driver.request(StartLayerImport(**terms), ADMINISTRATOR).import_id
    driver.request(AddLayerObjects(import_id=import_id, objects=list(objects)), ADMINISTRATOR)
    return FinishLayerImport(import_id=import_id, filename="lag.sos", **terms)


def imported(driver: Driver, *objects: LayerObject, **terms: Any) -> MapLayerView:
    """Add or replace a layer."""
    return driver.request(begun(driver, *objects, **terms), ADMINISTRATOR)
