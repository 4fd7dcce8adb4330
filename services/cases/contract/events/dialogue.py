"""Events about case messages. Only `MessageSent.record` has the text, for the journal."""

from __future__ import annotations

from typing import ClassVar

from services.cases.contract.events.case_event import CaseEvent, SentWithFiles
from services.cases.contract.types.dialogue import MessageKind, Side
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Event


class MessageSent(SentWithFiles):
    """The firm or the utility sent a message on the case."""

    message_id: str
    kind: MessageKind
    side: Side
    by: PersonRef


class MessagesWaiting(CaseEvent):
    """Messages have been unread for a while; the recipient should get one notification for all of
    them.
    """

    to: Side
    count: int


class NoteWritten(Event):
    """An internal note was written.

    This is not a `CaseEvent`, because those reach the case's firms.
    """

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"

    case_id: str
    message_id: str
    by: PersonRef


class ColleaguesMentioned(Event):
    """An internal note names colleagues with `@name`. Like `NoteWritten`, it is for staff only."""

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"

    case_id: str
    number: str | None
    type_title: Texts
    place: str
    message_id: str
    by: PersonRef
    mentioned: list[PersonRef]
