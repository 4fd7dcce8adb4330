"""Cases that a type version without `approval` handled wrongly."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import CaseLink
from services.chassis.messages import Message

Harm = Literal["lapsed_in_use", "not_a_permit", "period_too_long", "billing_missed"]


class HarmedCase(Message):
    """A case that staff should look at, and why."""

    case: CaseLink
    type_title: Texts
    place: str
    harm: Harm


class HarmedCases(Message):
    """Up to 500 cases, oldest first."""

    items: list[HarmedCase]
