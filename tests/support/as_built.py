"""A permit for a water pipe, and surveys of that pipe in each format."""

from __future__ import annotations

import json
from collections.abc import Sequence
from functools import cache

from pyproj import Transformer

from services.chassis.messages.as_built import Permit
from tests.support.surveys import EAST, NORTH, Measured, geojson, gmi, kof, sosi

CORNERS = ((EAST, NORTH), (EAST + 10, NORTH), (EAST + 10, NORTH + 12))
"""The route in UTM zone 32, from the house to the main."""
WATER = {"service": "water", "dimension": 32, "material": "pe"}


@cache
def _transformer(system: int) -> Transformer:
    return Transformer.from_crs(32632, system, always_xy=True)  # has a real shift to ED50


def moved(east: float, north: float, system: int = 4326) -> tuple[float, float]:
    """Transform from UTM zone 32 with PROJ's own database, independently of the portal."""
    x, y = _transformer(system).transform(east, north)
    return x, y


ROUTE = [[dict(zip(("lon", "lat"), moved(*corner), strict=True)) for corner in CORNERS]]


def permit(**changes: object) -> Permit:
    """Return the permit for a 32 mm PE water pipe along `ROUTE`."""
    tolerances = {"route_tolerance_m": 3, "connection_tolerance_m": 2}
    return Permit.model_validate({"pipes": [WATER], "route": ROUTE, **tolerances, **changes})


def survey(
    format: str = "sosi",
    *,
    dimension: str = "32",
    material: str = "PE100",
    displaced: float = 0.0,
    corners: Sequence[tuple[float, float]] = CORNERS,
) -> bytes:
    """Return a survey of the pipe and its connection, which is `displaced` metres to the east."""
    connection: list[Measured] = [("ANB", corners[-1][0] + displaced, corners[-1][1], 9.5)]
    code = f"VL {dimension}{material[:2]}" if format == "kof" else "VL"
    pipe: list[Measured] = [(code, east, north, 10.0) for east, north in corners]
    attributes = json.dumps({"Dimensjon": dimension, "Material": material})[1:-1]
    write = {
        "sosi": lambda: (
            sosi(connection, pipe)
            .replace(
                "..OBJTYPE VL", f'..OBJTYPE VL\n..DIMENSJON "{dimension}"\n..MATERIAL "{material}"'
            )
            .replace("...ENHET", "...VERT-DATUM NN2000\n...ENHET")
        ),
        "kof": lambda: kof(connection, pipe).replace("avløp", "høyder i NN2000"),
        "gmi": lambda: (
            gmi(connection, pipe)
            .replace("Tema;Dimensjon;", "Tema;Dimensjon;Material;")
            .replace("VL;110;", f"VL;{dimension};{material};")
            .replace("[L_]", "COSYSVER_EPSG 5941\n[L_]")
        ),
        "geojson": lambda: geojson(connection, pipe, system="urn:ogc:def:crs:EPSG::5972").replace(
            '"Tema": "VL"', f'"Tema": "VL", {attributes}'
        ),
    }
    return write[format]().encode()
