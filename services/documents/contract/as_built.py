"""The comparison of a survey with its permit, and the package of approved as-built data."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from pydantic import Field

from services.chassis.messages import Message
from services.chassis.messages.as_built import PermitAspect

ComparisonOutcome = Literal["match", "difference", "not_comparable"]
ComparisonReason = Literal[
    "no_survey",
    "not_in_permit",
    "not_surveyed",
    "not_stated",
    "not_recognised",
    "inner_diameter",
    "service_unknown",
    "revised",
    "not_permitted",
    "off_route",
    "route_not_covered",
]
"""Why something cannot be compared. The last three say what kind of difference was found."""
SurveyFileProblem = Literal["unavailable", "pending", "format", "unreadable", "partly_read"]
"""Why a delivered file, or a part of it, was not used."""


class ComparisonFinding(Message):
    """The result for one aspect, or for one service's pipes within it."""

    outcome: ComparisonOutcome
    reason: ComparisonReason | None = None
    service: str | None = None
    """`water`, `foul`, `storm` or `combined`; null if the finding covers all pipes."""
    permitted: list[int | str] = []
    """Dimensions in millimetres, or material codes."""
    surveyed: list[int | str] = []
    distance_m: float | None = None
    """The largest horizontal distance from the permitted route or connection point."""
    tolerance_m: float | None = None
    document_id: str | None = None
    line: int | None = None
    """The line of the object concerned, in the file `document_id`."""
    revised_by: str | None = None
    """The number of the approved case that changed this aspect of the permit."""
    message: str = ""
    """The finding in the caller's language, added by the gateway."""


class AspectComparison(Message):
    """One aspect. It is a match only if each of its findings is."""

    aspect: PermitAspect
    outcome: ComparisonOutcome
    findings: list[ComparisonFinding]


class ComparedFile(Message):
    """A delivered survey file, and why it was not fully used."""

    document_id: str
    problem: SurveyFileProblem | None = None


class SurveyComparison(Message):
    """A case's delivered survey files, taken together, compared with its permit."""

    outcome: ComparisonOutcome
    """`match` only if every aspect matches and every file was read."""
    aspects: list[AspectComparison]
    files: list[ComparedFile]


class ConvertedSurvey(Message):
    """A summary of a survey's conversion to GeoJSON. Untrusted, as it comes from the parser."""

    objects: int = 0
    coordinate_system: str | None = Field(default=None, max_length=20)
    coordinate_system_assumed: bool = False
    height_datum: str | None = Field(default=None, max_length=40)
    problem: SurveyFileProblem | None = None


class PackagedFile(Message):
    """A file of an as-built package: an object in the store, or a short text."""

    path: str
    size: int
    key: str = ""
    text: str = ""


class AsBuiltPackage(Message):
    """The files of an as-built package, in order."""

    files: list[PackagedFile]
    approved_at: datetime
    temporary_key: str
    """The generated GeoJSON, which the caller deletes from the store after use."""
