"""Person events."""

from __future__ import annotations

from typing import Any, ClassVar

from pydantic import model_validator

from services.identity.contract.events.aggregates import PersonEvent
from services.identity.contract.types.enums import Language
from services.identity.contract.types.people import FirmPlace, StaffPost


class PersonChanged(PersonEvent):
    """Snapshot of a person's name, contact details and memberships at this revision.

    Name and contact details are left out of the audit log, so that an erased person cannot be
    identified from it.
    """

    unaudited: ClassVar[frozenset[str]] = frozenset({"name", "email", "mobile", "successor_id"})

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
    successor_id: str = ""
    """Who takes over what the person has lost with this change, wherever they have the right."""

    @model_validator(mode="before")
    @classmethod
    def _with_posts(cls, data: Any) -> Any:
        """Read an event from before `posts`, which gave the same roles at every utility."""
        if not isinstance(data, dict) or "posts" in data:
            return data
        roles = data.get("staff_roles")
        return {**data, "posts": [{"utility": x, "roles": roles} for x in data.get("staff_of", ())]}
