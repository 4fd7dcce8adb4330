"""Events for problem reports about the portal."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event


class IssueForgotten(Event):
    """A closed problem report passed its retention period; its text and files must be erased."""

    aggregate_kind: ClassVar[str] = "issue"
    aggregate_field: ClassVar[str] = "reference"

    reference: str
