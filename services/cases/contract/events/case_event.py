"""Base classes of case events."""

from __future__ import annotations

from typing import ClassVar

from pydantic import AliasChoices, Field, computed_field

from services.cases.contract.types.enums import Status, Texts, WaitingOn
from services.cases.contract.types.parties import FirmRef, PartyRight, PersonRef
from services.chassis.messages import Event


class CaseEvent(Event):
    """Base class of case events; `revision` is the case's version after the event."""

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
    """The firm's contact person for the case."""
    caseworker: PersonRef | None
    place: str
    properties: list[str] = []
    """Address and cadastral numbers of each property, formatted for letters; empty if the form has
    no property field.
    """
    parties: dict[str, PartyRight] = {}
    """Access rights of the other firms currently on the case, by firm id."""
    duties_open: bool = False
    """Whether the firm has open permit obligations, for which it may still upload files."""
    previous_firms: list[str] = Field(
        default=[], validation_alias=AliasChoices("previous_firms", "formers")
    )
    """Ids of the firms that owned the case before a transfer."""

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
    """Base class of events that submit files. The files become part of the case with this event."""

    document_ids: list[str] = []
    replaced: dict[str, str] = {}
    """Id of each corrected file, mapped to the id of its new version."""
