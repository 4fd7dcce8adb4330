"""Events about internal opinions.

They are not `CaseEvent`s, because the gateway streams those to the firm.
"""

from __future__ import annotations

from datetime import date
from typing import ClassVar

from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Event


class OpinionEvent(Event):
    """Base class of events about a request for an opinion."""

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"question", "recipient_ids", "mailbox"})

    case_id: str
    number: str | None
    type_title: Texts
    place: str
    opinion_id: str
    unit_name: str
    question: str
    due_on: date
    asked_by: PersonRef
    recipient_ids: list[str]
    """Person ids of the staff to notify."""
    mailbox: str = ""
    """The unit's shared mailbox, if it is to be notified."""


class OpinionRequested(OpinionEvent):
    """A unit was asked for its opinion."""


class OpinionOverdue(OpinionEvent):
    """The due date passed without an answer."""


class OpinionRequestWithdrawn(OpinionEvent):
    """The unit's opinion is no longer needed."""


class OpinionAnswered(OpinionEvent):
    """The unit gave its opinion."""

    answered_by: PersonRef
