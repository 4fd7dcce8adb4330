"""What a case's permit allows, and which delivered files document the work as built.

The cases service returns these, and the gateway passes them on to the documents service.
"""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages.photos import Taken
from services.chassis.messages.wire import Message
from services.chassis.norway import Latitude, Longitude

PermitAspect = Literal["dimension", "material", "route", "connection"]


class RouteVertex(Message):
    """A vertex of a permitted route, in degrees."""

    lat: Latitude
    lon: Longitude


class PermittedPipe(Message):
    """A pipe in the approved application. A value that the form lacks is None."""

    service: str | None = None
    dimension: int | None = None
    """The outer diameter in millimetres."""
    material: str | None = None


class Permit(Message):
    """The answers in an approved application that a survey is compared with."""

    pipes: list[PermittedPipe] = []
    largest_only: bool = False
    """Whether the form gives only the dimension of the largest pipe, whatever its service."""
    route: list[list[RouteVertex]] = []
    is_main: bool = False
    """Whether the work is a main, which may have service connections along its length."""
    route_tolerance_m: float
    connection_tolerance_m: float
    revised: dict[PermitAspect, str] = {}
    """The number of the approved case that last changed each aspect, in drawings or free text."""


class AsBuiltFile(Message):
    """A file that was delivered as a survey or a photo."""

    document_id: str
    item: str
    role: Literal["survey", "photo"]
    taken: Taken | None = None


class AsBuiltBasis(Message):
    """A case's permit, and the current files of its surveys and photos."""

    case_id: str
    number: str | None
    type: str
    properties: list[str]
    firm_name: str
    permit: Permit
    files: list[AsBuiltFile]
    """After `approved_at`, only the files of approved items."""
    approved_at: datetime | None
    """When the final documentation was approved; None before that, and while a case is reopened."""

    @property
    def survey_ids(self) -> list[str]:
        """The document ids of the survey files."""
        return [each.document_id for each in self.files if each.role == "survey"]

    @property
    def has_package(self) -> bool:
        """Whether the case has an approved survey to export."""
        return self.approved_at is not None and bool(self.survey_ids)


class SurveyDeviation(Message):
    """One way in which a survey differs from the permit. Only the aspect is always known."""

    aspect: PermitAspect
    service: str | None = None
    permitted: list[int | str] = []
    """Dimensions in millimetres, or material codes."""
    surveyed: list[int | str] = []
    distance_m: float | None = None
