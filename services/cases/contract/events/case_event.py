"""Common to all that happens to a case."""

from __future__ import annotations

from typing import ClassVar

from pydantic import AliasChoices, Field, computed_field

from services.cases.contract.types.enums import Status, Texts, WaitingOn
from services.cases.contract.types.parties import FirmRef, PartyRight, PersonRef
from services.chassis.messages import Event


class CaseEvent(Event):
    """Common to all that happens to a case; `revision` is the case's version after it."""

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"

    case_id: str
    revision: int
    number: str | None
    type: str
    type_title: Texts
    title: str
    status: Status
    waiting_on: WaitingOn = Field(validation_alias=AliasChoices("waiting_on", "ball"))
    firm: FirmRef
    contact: PersonRef | None
    """Who acts for the firm on this case."""
    caseworker: PersonRef | None
    place: str
    properties: list[str] = []
    """Each with its address and numbers, as a letter names it; empty where the form asks for none.
    """
    parties: dict[str, PartyRight] = {}
    """Other firms on the case now, each with its right."""
    duties_open: bool = False
    """The firm has yet to do something after the approval, and sends files for it."""
    previous_firms: list[str] = Field(
        default=[], validation_alias=AliasChoices("previous_firms", "formers")
    )
    """Firms the case was taken from."""

    @computed_field  # type: ignore[prop-decorator]  # as pydantic documents it
    @property
    def ball(self) -> WaitingOn:
        """Deprecated name of `waiting_on`."""
        return self.waiting_on

    @computed_field  # type: ignore[prop-decorator]  # as pydantic documents it
    @property
    def formers(self) -> list[str]:
        """Deprecated name of `previous_firms`."""
        return self.previous_firms


class SentWithFiles(CaseEvent):
    """Common to what is sent with files: they belong to the case from then on, and not before."""

    document_ids: list[str] = []
    replaced: dict[str, str] = {}
    """Earlier files of the case that were corrected -> the new version of each."""
