"""Errors about a case's final documentation."""

from __future__ import annotations

from services.chassis.messages import Refusal


class NoSuchItem(Refusal):
    """The case's final documentation checklist has no such item."""

    kind = "not_found"


class EmptyDelivery(Refusal):
    """A documentation item was delivered with neither a file nor a text."""

    kind = "invalid"


class ReasonMissing(Refusal):
    """A reason is required to return a documentation item, or to approve an undelivered item."""

    kind = "invalid"


class DateAhead(Refusal):
    """The start or completion date of the work is in the future."""

    kind = "invalid"


class DocumentationIncomplete(Refusal):
    """Documentation items are missing or were returned for correction; facts: `items`."""
