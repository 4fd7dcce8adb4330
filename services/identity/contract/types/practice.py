"""Practice sandbox types."""

from __future__ import annotations

from services.chassis.messages import Message
from services.identity.contract.types.enums import Portal


class PracticeCast(Message):
    """Service tokens with which the gateway creates a new sandbox's sample cases.

    They never leave the gateway.
    """

    utility: str
    """Id of the sandbox's utility."""
    player_id: str
    """The trainee's user id within their private training tenant."""
    firm: str
    """Service token of the trainee, acting for their firm."""
    staff: str
    """Service token of the trainee, acting as staff."""
    colleague: str
    """Token of a fictional staff member, who sets up the sandbox."""
    neighbour: str
    """Token of a fictional user at another firm."""


class PracticeDoor(Message):
    """A single-use ticket for entering a practice sandbox, valid for one minute."""

    ticket: str
    portal: Portal
    utility: str
    """The training utility, whose portals host the sandbox."""
    cast: PracticeCast | None = None
    """Tokens for creating sample cases; set only if the sandbox has just been created."""


class PracticeCount(Message):
    """The number of active practice sandboxes that belong to a utility's users."""

    count: int
