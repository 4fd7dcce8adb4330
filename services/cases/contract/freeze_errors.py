"""Errors about the go-live date, freeze windows and exemptions."""

from __future__ import annotations

from services.chassis.messages import Refusal


class UtilityNotOpen(Refusal):
    """The utility's portal accepts no submissions before its go-live; facts: `opens_at`."""


class ExemptionNotFound(Refusal):
    """The utility has no such active freeze exemption."""

    kind = "not_found"
