"""Events for account deactivation and erasure."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.identity.contract.events.aggregates import PersonEvent
from services.identity.contract.types.enums import Language


class InactivityWarned(PersonEvent):
    """An inactive account will be deactivated at `rests_at` unless its owner logs in."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"email", "is_staff"})
    person_id: str
    email: str
    language: Language
    rests_at: datetime
    is_staff: bool = False


class PersonDeactivated(PersonEvent):
    """An unused account was deactivated. Its owner is notified of how to return."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"email"})
    person_id: str
    email: str
    language: Language


class PersonErased(PersonEvent):
    """A person was erased; consumers must delete their personal data.

    Ids, and names in archived documents, are retained. `revision` is newer than that of any
    PersonChanged.
    """

    person_id: str
    revision: int
