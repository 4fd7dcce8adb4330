"""Qualification types."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from services.chassis.messages import Message
from services.identity.contract.types.trades import Titles

QualificationState = Literal["waiting", "verified", "refused"]


class QualificationView(Message):
    """A qualification submitted by a firm, with the registrar's decision."""

    qualification_id: str
    firm_id: str
    firm_name: str
    type: str
    title: Titles
    number: str
    holder: str
    """The holder's name, for a personal qualification."""
    issued_on: date
    expires_on: date | None
    """The last day on which the qualification is valid."""
    document_id: str | None
    state: QualificationState
    reason: str = ""
    valid: bool
    """Whether the qualification is verified and unexpired, and so counts for new cases."""
    stated_at: datetime


class Qualifications(Message):
    """A list of qualifications: newest first for a firm, oldest first in the registrar's queue."""

    items: list[QualificationView]


class Certificate(Message):
    """A personal qualification that is neither refused nor expired."""

    type: str
    number: str
    holder: str
    issued_on: date


class Applicant(Message):
    """What the identity service knows that a user's forms would otherwise ask for."""

    mobile: str | None = None
    certificates: list[Certificate] = []
    """The certificates registered by the user's firm, most recently issued first."""
