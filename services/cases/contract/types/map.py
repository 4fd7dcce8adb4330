"""Types for geometries drawn in forms, and for a case's map as GeoJSON (RFC 7946)."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.types.enums import Texts
from services.chassis.messages import Message
from services.chassis.norway import Latitude, Longitude


class Corner(Message):
    """A vertex of a line or polygon, in degrees."""

    lat: Latitude
    lon: Longitude


MapKind = Literal["property", "drawing", "nearby"]
"""Kinds of map feature: a property of the case, a geometry drawn in its form, or a nearby open
case.
"""
Position = tuple[float, float]
"""A GeoJSON position: longitude, then latitude, in WGS 84 degrees."""


class Point(Message):
    """A GeoJSON point."""

    type: Literal["Point"] = "Point"
    coordinates: Position


class LineString(Message):
    """A GeoJSON line, such as a pipe route."""

    type: Literal["LineString"] = "LineString"
    coordinates: list[Position]


class Polygon(Message):
    """A GeoJSON polygon with one closed ring."""

    type: Literal["Polygon"] = "Polygon"
    coordinates: list[list[Position]]


Geometry = Point | LineString | Polygon


class MapFacts(Message):
    """The GeoJSON properties of a map feature."""

    kind: MapKind
    label: str
    """The property's address or cadastral numbers; empty for a drawn geometry."""
    drawn: Texts | None = None
    """Label of the form field in which the geometry was drawn."""
    case_id: str
    number: str | None
    type_title: Texts


class MapFeature(Message):
    """A GeoJSON feature on a case's map."""

    type: Literal["Feature"] = "Feature"
    geometry: Geometry
    properties: MapFacts


class CaseMap(Message):
    """A case's map as a GeoJSON feature collection, with the case's own features first."""

    type: Literal["FeatureCollection"] = "FeatureCollection"
    features: list[MapFeature]
