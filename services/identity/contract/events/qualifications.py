"""Qualification events."""

from __future__ import annotations

from datetime import date
from typing import ClassVar, Literal

from services.chassis.messages import Event
from services.identity.contract.types.enums import Language
from services.identity.contract.types.trades import Titles


class QualificationEvent(Event):
    """Base class for qualification events. `email` is the firm's correspondence address."""

    aggregate_kind: ClassVar[str] = "firm"
    aggregate_field: ClassVar[str] = "firm_id"

    firm_id: str
    firm_name: str
    qualification_id: str
    title: Titles
    number: str
    email: str
    language: Language


class QualificationStated(QualificationEvent):
    """A firm submitted a qualification, which is queued for the registrar."""

    audit_only: ClassVar[bool] = True


class QualificationDeleted(QualificationEvent):
    """A firm deleted one of its qualifications."""

    audit_only: ClassVar[bool] = True


class QualificationDecided(QualificationEvent):
    """The registrar verified or refused a qualification."""

    state: Literal["verified", "refused"]
    reason: str


class QualificationEnding(QualificationEvent):
    """A qualification expires in `days` days."""

    days: int
    expires_on: date
