"""What a case's permit allows, and which delivered files document the work as built."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.cases.contract.types.map import Corner
from services.chassis.messages import Message
from services.chassis.messages.photos import Taken

PermitAspect = Literal["dimension", "material", "route", "connection"]
SURVEY_KIND, PHOTO_KIND = "INNMALING", "FOTO"
"""The attachment types of the documentation items that hold surveys and photos."""


def package_path(case_id: str) -> str:
    """Return the path of a case's as-built package, which is the same on both portals."""
    return f"/api/v1/cases/{case_id}/as-built.zip"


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
    route: list[list[Corner]] = []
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
