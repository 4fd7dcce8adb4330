"""Types for concurrent editing, version history and origin of drafts."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Literal

from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Message


class Edited(Message):
    """Author and time of a draft's last save."""

    by: PersonRef
    at: datetime


class FieldConflict(Message):
    """A field that two users changed to different values; null means unanswered."""

    field: str
    mine: Any = None
    theirs: Any = None
    unfinished: bool = False
    """Whether either value is incomplete input, given as it was typed."""
    by: PersonRef
    at: datetime


class DraftComparison(Message):
    """The caller's unsaved changes, compared with what others have saved since the caller's
    version.

    `mine` holds the caller's changes that do not conflict, which can be saved on top of `version`
    immediately. The user must resolve each of `conflicts`.
    """

    version: int
    mine: dict[str, Any]
    conflicts: list[FieldConflict]
    theirs: list[str]
    """Names of all fields that others have changed since the caller's version."""
    edited: Edited | None


class DraftVersion(Message):
    """A restorable version of a draft; saves by one person in quick succession form one version."""

    version: int
    edited: Edited
    fields: list[str]
    """Names of the fields changed in this version."""


class DraftVersions(Message):
    """A draft's versions, newest first, starting with the current version."""

    items: list[DraftVersion]


DropReason = Literal[
    "gone", "does_not_fit", "attachment", "date_passed", "customer", "meter", "this_job"
]


class Dropped(Message):
    """An answer that was not copied to the new draft, with the reason."""

    field: str
    label: Texts
    reason: DropReason


class CaseRef(Message):
    """A reference to another case of the same firm."""

    case_id: str
    number: str | None
    type_title: Texts
    place: str


class Origin(Message):
    """The origin of a draft: the case it copies or follows, or the emergency that caused it."""

    copy_of: CaseRef | None = None
    reference: CaseRef | None = None
    dropped: list[Dropped] = []
    prefilled: list[str] = []
    """Names of the prefilled fields, which the user should review."""
    urgent_order: str = ""
    """Number of the urgent order that preceded this application."""
    incident: str = ""
    """Reference of the incident during which the work was done."""

    @property
    def is_after_the_work(self) -> bool:
        """Whether the draft covers emergency work already done, which the firm must report."""
        return bool(self.urgent_order or self.incident)


class PrefilledAnswers(Message):
    """The answers that are known about the user and the firm, by field name."""

    values: dict[str, Any]


class Duplicate(Message):
    """A possible duplicate: an open case of the same type on the same property.

    For another firm's case, only its existence is disclosed.
    """

    own: bool
    case: CaseRef | None = None
