"""What the approval of a case means."""

from __future__ import annotations

from datetime import date
from typing import Literal

from services.cases.contract.types.enums import Texts
from services.chassis.messages import Message

Meaning = Literal["statement", "permit_to_build", "permit_for_period", "registration", "work_done"]
WITHOUT_WORK: tuple[Meaning, ...] = ("statement", "registration")
"""The meanings after which a firm has nothing to start, order or document."""


class ApprovalTerms(Message):
    """One meaning that a case type's approval can have. The first entry that applies is used."""

    means: Meaning
    when: dict[str, list[str]] = {}
    """Form answers for which the entry applies, in the format of `DocumentationPart.shown_when`."""
    passed: list[str] = []
    """Date fields or columns. The entry applies only if their dates had passed at submission."""
    waits: bool = False
    """Whether the applicant must wait for the answer."""
    note: Texts | None = None
    """A sentence for the receipt, the case page and the letter, such as what to send next.

    It applies whenever `when` holds, even if an earlier entry gives the meaning.
    """


class DecisionTerms(Message):
    """What a case type's decision, acceptance or statement says."""

    states: list[str] = []
    """The fields whose answers the letter lists."""


class Approval(Message):
    """What approving a case means, given its answers."""

    meaning: Meaning
    waits: bool = False
    """Whether the applicant must wait for the answer."""
    has_work: bool = False
    """Whether the firm then orders, documents and reports work on this case."""
    valid_until: date | None = None
    """The last day of a permit for a period; None if it has no end."""
    note: Texts | None = None

    @property
    def has_start(self) -> bool:
        """Whether the work is still to be started."""
        return self.has_work and self.meaning != "work_done"
