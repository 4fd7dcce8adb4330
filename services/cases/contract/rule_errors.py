"""Errors about routing and acceptance rules."""

from __future__ import annotations

from services.chassis.messages import Refusal


class RuleNotFound(Refusal):
    """The rule does not exist at this utility, or has been deleted."""

    kind = "not_found"
