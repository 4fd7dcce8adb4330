"""Surveyed objects as GeoJSON features (RFC 7946).

A third coordinate would mean height above the WGS 84 ellipsoid, which in Norway is 18 to 49 m from
the heights that surveyors deliver. Positions therefore have two, and the heights are a property.
"""

from __future__ import annotations

from math import isfinite
from typing import Any

from services.chassis.norway.utm import projection
from services.documents.surveys import pipes
from services.documents.surveys.placed import Placed, PlacedSurvey, Vertex
from services.documents.surveys.systems import name_of

DECIMALS = 9
"""Decimals of a degree: a tenth of a millimetre."""
ATTRIBUTE_PREFIX = "attr_"
"""Separates the surveyor's names from the portal's, also in programs that ignore case."""
_LARGEST_EXACT = 2**53


def summary_of(survey: PlacedSurvey) -> dict[str, Any]:
    """Return the fields of `ConvertedSurvey` in the contract."""
    return {
        "objects": len(survey.objects),
        "coordinate_system": name_of(survey.system) if survey.system else None,
        "coordinate_system_assumed": survey.is_system_assumed,
        "height_datum": survey.height_datum,
        "problem": survey.problem,
    }


def feature_of(
    each: Placed, survey: PlacedSurvey, common: dict[str, Any], target: int | None = None
) -> dict[str, Any]:
    """Return an object's feature, with the `common` properties first."""
    properties = {
        **common,
        "source_line": each.line,
        "source_crs": name_of(survey.system) if survey.system else None,
        "kind": each.kind,
        "code": _plain(each.code),
        "height_datum": survey.height_datum,
        "heights": [_height(vertex) for path in each.paths for vertex in path],
    }
    if each.kind == "ledning":
        properties["service"] = pipes.service_of(each.code)
        properties["dimension_mm"] = pipes.dimension_of(each.code, each.attributes).value
        properties["material"] = pipes.material_of(each.code, each.attributes).value
    for name, value in each.attributes.items():
        properties[ATTRIBUTE_PREFIX + _plain(name)] = _plain(value)
    return {"type": "Feature", "geometry": _geometry(each.paths, target), "properties": properties}


def _height(vertex: Vertex) -> float | None:
    return None if vertex[2] is None else round(vertex[2], 4)


def position_in(target: int | None, lon: float, lat: float) -> list[float]:
    """Return a position in a UTM or NTM system to the millimetre, or else in degrees."""
    if target and (plane := projection(target)):
        return [round(metres, 3) for metres in plane.to_plane(lat, lon)]
    return [round(lon, DECIMALS), round(lat, DECIMALS)]


def _geometry(paths: list[list[Vertex]], target: int | None) -> dict[str, Any] | None:
    flat = [[position_in(target, v[0], v[1]) for v in path] for path in paths]
    lines = [path for path in flat if len(path) > 1]
    if not lines:
        return {"type": "Point", "coordinates": flat[0][0]} if flat else None
    if len(lines) == 1:
        return {"type": "LineString", "coordinates": lines[0]}
    return {"type": "MultiLineString", "coordinates": lines}


def _plain(value: Any) -> Any:
    """Make a value valid in JSON and UTF-8, and restore integers that were parsed as floats."""
    if isinstance(value, str):
        return value.encode(errors="replace").decode()
    if isinstance(value, float):
        if not isfinite(value):
            return None
        return int(value) if value.is_integer() and abs(value) < _LARGEST_EXACT else value
    if isinstance(value, list):
        return [_plain(each) for each in value]
    if isinstance(value, dict):
        return {_plain(name): _plain(each) for name, each in value.items()}
    return value
