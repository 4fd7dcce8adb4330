"""A property's map as GeoJSON (RFC 7946)."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from typing import Literal

from fastapi.responses import JSONResponse

from gateway.features.properties.overview import PropertyView
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.types.map import LineString, Point, Polygon
from services.cases.contract.types.parties import CaseLink
from services.chassis.messages import Message
from services.documents.contract.operations import GetSurveyMap
from services.documents.contract.surveys import SurveyGeometry

MAX_SURVEY_FILES = 8
MAX_WAIT = 3.0
"""Seconds to wait for a survey."""


class GeoJson(JSONResponse):
    """A JSON response with the GeoJSON media type."""

    media_type = "application/geo+json"


class PropertyMapFacts(Message):
    """The GeoJSON properties of a feature on a property's map."""

    kind: Literal["property", "drawing", "survey", "incident"]
    label: str
    case_id: str | None = None
    incident: str | None = None
    """The incident's reference."""


class PropertyMapFeature(Message):
    """A GeoJSON feature on a property's map."""

    type: Literal["Feature"] = "Feature"
    geometry: Point | LineString | Polygon | SurveyGeometry
    properties: PropertyMapFacts


class PropertyMap(Message):
    """A property's positions, drawn routes and areas, incidents and newest surveys."""

    type: Literal["FeatureCollection"] = "FeatureCollection"
    features: list[PropertyMapFeature]


async def property_map(caller: Caller, view: PropertyView) -> PropertyMap:
    """Return the map. A survey that was returned, or that cannot be read, is left out."""
    files = [
        (survey.case, document_id)
        for survey in view.surveys
        if survey.status != "returned"
        for document_id in survey.document_ids
    ]
    surveyed = await asyncio.gather(*(_survey(caller, *each) for each in files[:MAX_SURVEY_FILES]))
    features = [*_features(view, caller), *(each for survey in surveyed for each in survey)]
    return PropertyMap(features=features)


def _features(view: PropertyView, caller: Caller) -> Iterator[PropertyMapFeature]:
    for at in view.positions:
        facts = PropertyMapFacts(kind="property", label=f"gnr. {view.gnr} bnr. {view.bnr}")
        yield PropertyMapFeature(geometry=Point(coordinates=(at.lon, at.lat)), properties=facts)
    for drawing in view.drawings:
        label = f"{drawing.case.number}: {drawing.label.get(caller.language, drawing.label['nb'])}"
        facts = PropertyMapFacts(kind="drawing", label=label, case_id=drawing.case.case_id)
        yield PropertyMapFeature(geometry=drawing.geometry, properties=facts)
    for each in view.incidents or []:
        if each.lat is not None and each.lon is not None:
            label = f"{each.reference}: {each.place}"
            facts = PropertyMapFacts(kind="incident", label=label, incident=each.reference)
            point = Point(coordinates=(each.lon, each.lat))
            yield PropertyMapFeature(geometry=point, properties=facts)


async def _survey(caller: Caller, case: CaseLink, document_id: str) -> list[PropertyMapFeature]:
    found = await or_none(caller.call(GetSurveyMap(document_id=document_id)), within=MAX_WAIT)
    return [
        PropertyMapFeature(
            geometry=each.geometry,
            properties=PropertyMapFacts(
                kind="survey",
                label=f"{case.number}: {each.properties.get('code', '')}",
                case_id=case.case_id,
            ),
        )
        for each in (found.features if found else [])
    ]
