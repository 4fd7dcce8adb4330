"""Conversion of a survey's objects from projected metres to GeoJSON in degrees."""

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
"""Decimal places of a degree, giving about one millimetre of precision."""


def survey_map(coordinate_system: str | None, shapes: Sequence[SurveyShape]) -> SurveyMap:
    """Return the shapes as GeoJSON. Coordinates already in degrees are unchanged.

    The result is empty if the coordinate system is unknown.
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
