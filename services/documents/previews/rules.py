"""A survey's objects from metres of its coordinate system to degrees, as maps want them."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis.norway.utm import Projection, projection
from services.documents.contract.surveys import (
    SurveyFeature,
    SurveyGeometry,
    SurveyMap,
    SurveyShape,
)

_DECIMALS = 8
"""A millimetre."""


def survey_map(coordinate_system: str | None, shapes: Sequence[SurveyShape]) -> SurveyMap:
    """GeoJSON of the shapes; coordinates in degrees stay as they are.

    Empty when nobody knows the system: the points could be anywhere.
    """
    if coordinate_system is None:
        return SurveyMap(features=[])
    plane = projection(int(coordinate_system.removeprefix("EPSG:")))
    return SurveyMap(
        features=[
            SurveyFeature(
                geometry=_geometry([_position(each, plane) for each in shape.at]),
                properties={"kind": shape.kind, "code": shape.code, "line": shape.line},
            )
            for shape in shapes
        ]
    )


def _geometry(positions: list[list[float]]) -> SurveyGeometry:
    if len(positions) == 1:
        return SurveyGeometry(type="Point", coordinates=list(positions[0]))
    return SurveyGeometry(type="LineString", coordinates=list(positions))


def _position(point: list[float], plane: Projection | None) -> list[float]:
    east, north, *height = point
    if plane is None:
        return point
    lat, lon = plane.to_degrees(east, north)
    return [round(lon, _DECIMALS), round(lat, _DECIMALS), *height]
