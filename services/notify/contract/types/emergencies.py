"""What is reported to the duty centre."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal, Self

from pydantic import AfterValidator, Field, model_validator
from pydantic_core import PydanticCustomError

from services.chassis.messages import Lines, Message, OneLine
from services.chassis.norway import parse_shown_phone

ReporterRole = Literal["subscriber", "rorlegger", "entreprenor", "police_fire", "employee", "other"]
WaterState = Literal["no", "partly", "yes"]
"""Whether it is shut off, as the reporter says."""
Hazard = Literal["ice", "undermining", "traffic", "electricity", "landslide", "other"]


class Place(Message):
    """Where it is: at least one of them."""

    address: Annotated[str, Field(max_length=200), OneLine] = ""
    gnr: int | None = Field(default=None, ge=1)
    bnr: int | None = Field(default=None, ge=1)
    lat: float | None = Field(default=None, ge=-90, le=90)
    lon: float | None = Field(default=None, ge=-180, le=180)
    text: Annotated[str, Field(max_length=500), Lines] = ""
    near: Annotated[str, Field(max_length=200), OneLine] = ""
    """The address nearest to a position that came without words; the portal looks it up."""


class FoundPlace(Place):
    """A place somebody can go to."""

    @model_validator(mode="after")
    def says_something(self) -> Self:
        """Refuses `place_missing`."""
        point = self.lat is not None and self.lon is not None
        if not (self.address or self.text or self.gnr or point):
            raise PydanticCustomError("place_missing", "No place is given")
        return self


LONGEST_NAME = 120


def _shortened(text: str) -> str:
    return text[:LONGEST_NAME]


def _dialled(text: str) -> str:
    """A number as it is dialled, short ones too; what is none as it was written."""
    try:
        return parse_shown_phone(text)
    except ValueError:
        return _shortened(text)


class Reporter(Message):
    """Who reports, as far as they say: no emergency is refused over a name or a number."""

    name: Annotated[str, AfterValidator(_shortened), OneLine] = ""
    phone: Annotated[str, AfterValidator(_dialled), OneLine] = ""
    role: ReporterRole = "other"
    orgnr: Annotated[str, Field(max_length=20), OneLine] | None = None
    firm: Annotated[str, AfterValidator(_shortened), OneLine] = ""


class EmergencyReport(Message):
    """What the gateway spools, the lifeline reads and notify keeps."""

    reference: str
    utility: str
    reported_at: datetime
    place: Place
    description: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    severity: int = Field(ge=1, le=4)
    water_off: WaterState = "no"
    hazards: list[Hazard] = []
    reporter: Reporter
    language: Literal["nb", "nn", "en"] = "nb"
    """The reporter's."""
    written_at: datetime | None = None
    """When it was sent off, if it lay with its sender for want of a line."""
    unwritten: bool = False
    """Somebody rang, and nobody has written down yet what they said."""
    source: str = ""
    """A keyed hash of the network it came from; empty when that is not known."""
    source_count: int = Field(default=1, ge=1)
    """How many reports the source had sent within ten minutes, this one included."""


class ReportProgress(Message):
    """How far a report has come, as its reporter may know; where it came from, for the gateway."""

    reported_at: datetime
    acknowledged_at: datetime | None
    resolved_at: datetime | None
    utility: str = ""
    """Whose duty centre has it."""
    source: str = ""
    """As in the report."""
    photos_refused: int = 0
    """How many of the reporter's own did not pass inspection: the duty centre never sees them."""
