"""Errors about units and the opinions that they are asked for."""

from __future__ import annotations

from services.chassis.messages import Refusal


class UnitNotFound(Refusal):
    """The unit does not exist at this utility."""

    kind = "not_found"


class UnitHasOpenRequests(Refusal):
    """The unit cannot be deleted while requests wait for its opinion."""


class OpinionNotFound(Refusal):
    """The case has no such request for an opinion."""

    kind = "not_found"


class OpinionNotOpen(Refusal):
    """The request has been answered or withdrawn, or the case has ended; fact: `state`."""


class NotInUnit(Refusal):
    """Only a member of the unit that was asked may answer."""

    kind = "forbidden"
