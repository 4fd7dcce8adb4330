"""Who handles a case."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.cases.contract.types.handovers import Handovers
from services.cases.contract.types.moves import StaffMove
from services.chassis.messages import Command, Nothing, OneLine
from services.chassis.norway import Kommunenr


class AssignCase(StaffMove):
    """A caseworker takes it, or gives it to another. Refuses NoSuchCaseworker, HandledByAnother."""

    action = "assign"
    person_id: str = ""
    """Empty: oneself; `none`: nobody, and the case waits for somebody again."""
    instead_of: str | None = None
    """Who handles it as far as one knows, `none` for nobody: a page that has grown old takes no
    case away from a colleague. None: whoever it is."""
    person_name: str = ""
    """Not used: names are those identity told."""


class AssignCases(Command[Handovers]):
    """Many cases to one person, or back to the queue; one that cannot move stops no other.

    Refuses RoleMissing, NoSuchCaseworker.
    """

    case_ids: list[Annotated[str, Field(max_length=100)]] = Field(min_length=1, max_length=100)
    person_id: str = Field(min_length=1, max_length=100)
    """`none`: nobody, and they wait for somebody again."""
    instead_of: dict[str, str] = Field(default={}, max_length=100)
    """Who handles each as far as one knows, by the case's id, `none` for nobody: one that somebody
    else has taken meanwhile stays with them. Of a case that is not named: whoever it is."""
    seconds: ClassVar[float] = 30.0


class ConfigureZone(Command[Nothing]):
    """A zone as data: gnr ranges, contact, default caseworker (system)."""

    utility: str
    code: str
    name: Annotated[str, OneLine]
    email: str
    phone: str
    kommunenr: Kommunenr
    gnr_from: int = Field(ge=1)
    gnr_to: int
    bnr_from: int = Field(default=1, ge=1)
    bnr_to: int = 99_999
