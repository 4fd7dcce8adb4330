"""Events about emergency work done before an application."""

from __future__ import annotations

from typing import ClassVar

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import FirmRef
from services.chassis.messages import Event


class ApplicationOwed(CaseEvent):
    """A firm did emergency work; a draft was created for the application it must now submit."""

    incident: str
    """The incident's reference."""


class DocumentationOwed(Event):
    """A firm did emergency work that another firm must report to the utility.

    The firm that did the work must retain its documentation and hand it to the reporting firm.
    """

    aggregate_kind: ClassVar[str] = "incident"
    aggregate_field: ClassVar[str] = "incident"

    incident: str
    """The incident's reference."""
    firm: FirmRef
    place: str
    type_title: Texts
    """Title of the case type that must be submitted."""
    for_whom: Texts
    """Description of the firms that may submit that case type."""
    manual: str
    """Path of the manual page that explains the procedure."""
    parts: list[Texts]
    """Labels of the required documentation items."""
