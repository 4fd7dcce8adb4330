"""The report on an as-built survey (innmåling): objects, faults by line, and its map."""

from __future__ import annotations

from pathlib import PurePath
from typing import Any, Literal

from pydantic import Field

from services.chassis.messages import Message

SurveyObject = Literal[
    "stoppekran",
    "hydrant",
    "sluk",
    "kum",
    "utskiller",
    "pakobling",
    "gren",
    "bend",
    "ende",
    "utlop",
    "overgang",
    "stasjon",
    "basseng",
    "tappested",
    "konstruksjon",
    "foringsvei",
    "ledning",
    "annet",
]
"""The object kinds in `surveys/objects.yaml`, plus `annet` for unrecognised codes."""
SurveyFaultCode = Literal[
    "too_large",
    "too_complex",
    "not_read",
    "wrong_format",
    "not_json",
    "cut_off",
    "incomplete",
    "wrong_charset",
    "long_line",
    "no_unit",
    "bad_number",
    "no_coordinates",
    "empty",
    "system_missing",
    "system_unknown",
    "system_wrong",
    "systems_mixed",
    "observations_only",
    "no_heights",
    "height_missing",
    "height_absurd",
    "swapped",
    "outside",
    "far_away",
    "object_missing",
]
"""The code of a survey validation finding.

`system_wrong` occurs only in old reports; other coordinate systems are now transformed instead.
"""
MOST_SURVEY_BYTES = 8 * 1024 * 1024
"""The size limit for `CheckSurvey`, which sends the file inside an RPC message.

Uploaded surveys have a higher limit.
"""
SURVEY_ENDINGS = frozenset({".sos", ".sosi", ".kof", ".gmi", ".geojson", ".json"})
STORED_SURVEY_ENDINGS = frozenset({".gml", ".xml", ".landxml"})
"""File extensions that are accepted as survey documents but are not parsed."""


def is_survey(filename: str) -> bool:
    """Return whether the file's extension is that of a parsed survey format."""
    return PurePath(filename).suffix.lower() in SURVEY_ENDINGS


class SurveyFault(Message):
    """An error or notice found while validating a survey file."""

    line: int | None
    """The line number, from 1. Null if the finding concerns the whole file."""
    code: SurveyFaultCode
    facts: dict[str, Any] = {}
    more: int = 0
    """The number of additional lines with the same fault."""
    severity: Literal["error", "notice"] = "error"
    """Only an `error` fails the survey.

    `system_missing` is a `notice` if the utility's coordinate system could be assumed.
    """
    message: str = ""
    """The finding in the caller's language, added by the gateway."""


class SurveyView(Message):
    """A summary of a survey file's contents and validation findings."""

    ok: bool
    """Whether the survey has no fault of severity `error`."""
    coordinate_system: str | None
    """The file's coordinate system, such as `EPSG:25832`; null if it names no supported one."""
    checked_in: str | None = None
    """The utility's coordinate system, which the points were transformed to or assumed to be in."""
    points: int
    lines: int
    objects: dict[SurveyObject, int]
    """The number of objects of each kind. A line counts as one object."""
    faults: list[SurveyFault] = Field(max_length=300)
    map_is_partial: bool = False
    """Whether the map is cut off after 5,000 vertices. Validation always covers all vertices."""

    @classmethod
    def unread(cls, code: SurveyFaultCode) -> SurveyView:
        """Return the report for a file that could not be parsed."""
        fault = SurveyFault(line=None, code=code)
        return cls(ok=False, coordinate_system=None, points=0, lines=0, objects={}, faults=[fault])


class SurveyShape(Message):
    """A surveyed object, in the report's `checked_in` coordinate system, else
    `coordinate_system`.
    """

    line: int
    code: str
    """The object code as written in the survey file."""
    kind: SurveyObject
    at: list[list[float]]
    """Easting, northing and perhaps height of each point."""


class SurveyReport(Message):
    """A survey's stored report and shapes. Untrusted, as it comes from the sandboxed parser."""

    survey: SurveyView
    shapes: list[SurveyShape] = Field(default=[], max_length=5000)


class SurveyPlace(Message):
    """The location of one of the case's properties, in degrees."""

    lat: float = Field(ge=57, le=81.5)
    lon: float = Field(ge=-10, le=34)


class SurveyCase(Message):
    """The case type and property locations that a survey is validated against."""

    type: str = Field(max_length=40)
    places: list[SurveyPlace] = Field(default=[], max_length=20)


class SurveyGeometry(Message):
    """A GeoJSON geometry: longitude, latitude and optional height."""

    type: Literal["Point", "LineString"]
    coordinates: list[Any]


class SurveyFeature(Message):
    """A surveyed object.

    `properties` holds its kind, the surveyor's code and its line in the file.
    """

    type: Literal["Feature"] = "Feature"
    geometry: SurveyGeometry
    properties: dict[str, Any]


class SurveyMap(Message):
    """The objects of a survey as GeoJSON (RFC 7946)."""

    type: Literal["FeatureCollection"] = "FeatureCollection"
    features: list[SurveyFeature]
