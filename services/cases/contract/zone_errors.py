"""Errors about zones."""

from __future__ import annotations

from services.chassis.messages import Refusal


class NoSuchZone(Refusal):
    """The zone code given in a request's body does not exist at this utility."""

    kind = "invalid"


class ZoneNotFound(Refusal):
    """The zone to be updated does not exist at this utility."""

    kind = "not_found"


class ZoneRangeTaken(Refusal):
    """The cadastral range already belongs to another zone; facts: `zone`, `kommunenr`, `gnr_from`,
    `gnr_to`.
    """
