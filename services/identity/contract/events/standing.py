"""Events for membership changes and lost phones."""

from __future__ import annotations

from typing import ClassVar, Literal

from services.identity.contract.events.aggregates import PersonEvent
from services.identity.contract.types.enums import Language

StandingChange = Literal["joined", "roles", "locked", "unlocked", "removed", "left"]


class StandingChanged(PersonEvent):
    """A person's firm membership or staff position changed. The person is notified."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"email"})
    person_id: str
    what: StandingChange
    firm_id: str
    """Empty for a staff position at the utility."""
    place: str
    """Name of the firm or utility."""
    roles: list[str]
    email: str
    language: Language


class SuccessorChosen(PersonEvent):
    """A person was chosen to take over from a removed colleague, and is notified."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"email", "name"})
    person_id: str
    name: str
    """The colleague's name."""
    firm_id: str
    place: str
    email: str
    language: Language


class PhoneReleaseAsked(PersonEvent):
    """An administrator requested removal of a staff member's lost phone.

    The owner is notified at once.
    """

    unaudited: ClassVar[frozenset[str]] = frozenset({"email", "mobile"})
    person_id: str
    release_id: str
    email: str
    mobile: str | None
    checked: str
    language: Language


class PhoneReleased(PersonEvent):
    """A lost phone was removed from an account. The owner enrols a new one at the next login."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"email", "old_mobile"})
    person_id: str
    email: str
    old_mobile: str | None
    checked: str
    """How the administrator verified the identity of the person who lost the phone."""
    language: Language
