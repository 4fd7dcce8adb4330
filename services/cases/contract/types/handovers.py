"""Types for the results of a bulk reassignment of cases."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Message


class Handover(Message):
    """The result for one case in a bulk reassignment."""

    case_id: str
    number: str | None = None
    outcome: Literal["given", "kept", "refused"]
    """The result; `kept` means that the case was already assigned to that person."""
    code: str = ""
    """The error code, if the reassignment was refused."""
    former: PersonRef | None = None
    """The previous caseworker."""


class Handovers(Message):
    """Results of a bulk reassignment, one per case, in request order."""

    items: list[Handover]
