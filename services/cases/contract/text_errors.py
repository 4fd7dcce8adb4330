"""Errors about standard texts."""

from __future__ import annotations

from services.chassis.messages import Refusal


class StandardTextNotFound(Refusal):
    """The utility has no standard text with this id."""

    kind = "not_found"


class LegalBasisNeeded(Refusal):
    """The change would leave no prefilled legal basis that covers all case types."""
