"""Person events."""

from __future__ import annotations

from typing import ClassVar

from services.identity.contract.events.aggregates import PersonEvent
from services.identity.contract.types.enums import Language
from services.identity.contract.types.people import FirmPlace, StaffPost


class PersonChanged(PersonEvent):
    """Snapshot of a person's name, contact details and memberships at this revision.

    Name and contact details are left out of the audit log, so that an erased person cannot be
    identified from it.
    """

    unaudited: ClassVar[frozenset[str]] = frozenset({"name", "email", "mobile"})

    person_id: str
    revision: int
    name: str
    email: str
    mobile: str | None
    language: Language
    firm_ids: list[str]
    staff_of: list[str]
    staff_roles: list[str]
    active: bool = True
    firms: list[FirmPlace] = []
    """The firms in `firm_ids` with utility and roles. Firm membership is per utility."""
    posts: list[StaffPost] = []
    """The person's staff roles at each utility."""
