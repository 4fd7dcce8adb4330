"""Seminar events."""

from __future__ import annotations

from datetime import date
from typing import ClassVar

from services.chassis.messages import Event
from services.notify.contract.types.texts import Texts


class SeminarPublished(Event):
    """A seminar was published and is open for sign-up."""

    aggregate_kind: ClassVar[str] = "seminar"
    aggregate_field: ClassVar[str] = "slug"

    slug: str
    title: Texts
    day: date


class SeminarCalledOff(Event):
    """A published seminar was cancelled."""

    aggregate_kind: ClassVar[str] = "seminar"
    aggregate_field: ClassVar[str] = "slug"

    slug: str
    title: Texts
    day: date
