"""Whether a case is confirmed, as it follows from the owner's answers. See docs/owners.md."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Literal

from pydantic import BaseModel, ConfigDict, Field

from services.cases.contract.types.owners import OwnerAnswerView, OwnerState
from services.chassis.ids import new_id

LINK_LIFETIME, TIME_TO_ANSWER = timedelta(days=60), timedelta(days=7)
MAX_LINKS_BY_FIRM = 5
MAX_ANSWERS = 10
"""For each recipient. Each answer is a journal entry and a mail."""
SIGNATURE_KIND = "FULLMAKT"
AnswerKind = Literal["confirmed", "signed", "objected"]


class Subject(BaseModel):
    """What an owner is asked to confirm."""

    model_config = ConfigDict(frozen=True)

    firm_id: str
    owner: str
    property: str
    work: str
    kind: str | None = None
    """The kind of work. None in an answer from release 0.4, whose page did not show it."""

    def covers(self, present: Subject) -> bool:
        """Return whether the case is still as it was when this was asked."""
        return self in (present, present.model_copy(update={"kind": None}))


class Owner(BaseModel):
    """Who is sent the links of a case. The answers are records of their own."""

    model_config = ConfigDict(frozen=True)

    must_confirm: bool = False
    contact: str = ""
    is_chosen_by_staff: bool = False
    generation: str = Field(default_factory=new_id)
    """Links of another generation are invalid, but a replaced objector can still read theirs."""
    asked_about: Subject | None = None
    """What the links of this generation ask about."""
    sent_at: datetime | None = None
    is_waiting: bool = False
    """Whether the owner has been notified that the work must wait, and not yet of its release."""

    def redirected(self, contact: str, *, by_staff: bool = False) -> Owner:
        """Return the owner with this recipient, and with the earlier links ended."""
        is_chosen = by_staff or (self.is_chosen_by_staff and contact == self.contact)
        recipient = {"contact": contact, "is_chosen_by_staff": is_chosen}
        return self.model_copy(update={**recipient, "generation": new_id(), "sent_at": None})


def state_of(owner: Owner, answers: Sequence[OwnerAnswerView]) -> OwnerState:
    """Return the state from the present recipient's latest answer, or a later signature.

    Of an erased answer, release 0.4 retained only a masked recipient, who may be the present one.
    """
    unanswered: OwnerState = "waiting" if owner.must_confirm else "informed"
    state = unanswered
    for each in answers:
        if each.kind == "signed":
            state = state if each.void else "signed"
        elif each.recipient == owner.contact or "•" in each.recipient:
            state = unanswered if each.void else each.kind
    return state


def masked(contact: str) -> str:
    """Return enough of a contact to recognise it: `•••• 00 77` or `ka•••@example.no`."""
    name, at, domain = contact.partition("@")
    return f"{name[:2]}•••@{domain}" if at else name and f"•••• {name[-4:-2]} {name[-2:]}"
