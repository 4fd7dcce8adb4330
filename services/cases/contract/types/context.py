"""Types for what staff see beside a case: colleagues and other cases on the property."""

from __future__ import annotations

from services.cases.contract.types.case import CaseRow
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Message


class Colleagues(Message):
    """Staff members other than the caller, sorted by name."""

    items: list[PersonRef]


class CasesOnProperty(Message):
    """The newest other cases on a case's properties."""

    items: list[CaseRow]
    total: int
    """Number of such cases, which can exceed the length of `items`."""
