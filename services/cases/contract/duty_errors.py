"""Errors about permit obligations."""

from __future__ import annotations

from services.chassis.messages import Refusal


class DutyNotFound(Refusal):
    """The case has no such open permit obligation."""

    kind = "not_found"
