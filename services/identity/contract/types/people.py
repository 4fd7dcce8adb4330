"""Types for people and their memberships."""

from __future__ import annotations

from pydantic import BaseModel, ConfigDict

from services.chassis.messages import Message
from services.identity.contract.types.enums import FirmRole, FirmStatus, Language, StaffRole


class FirmPlace(BaseModel):
    """A person's membership of a firm at a utility, as carried in events.

    Unknown fields are ignored.
    """

    model_config = ConfigDict(frozen=True, extra="ignore")

    firm_id: str
    utility: str
    roles: list[str]
    merged: list[str] = []
    """The ids of the firms merged into this one, whose cases may not have been moved yet."""


class StaffPost(BaseModel):
    """A person's staff position at a utility, as carried in events. Unknown fields are ignored."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    utility: str
    roles: list[str]


class FirmOfPerson(Message):
    """A firm that the user may act for at one utility."""

    firm_id: str
    name: str
    orgnr: str
    utility: str
    status: FirmStatus
    roles: list[FirmRole]


class PersonView(Message):
    """A user's own profile, with their firms and roles."""

    person_id: str
    name: str
    email: str
    mobile_hint: str
    language: Language
    firms: list[FirmOfPerson]
    staff_roles: list[StaffRole]
    utility: str
    firm_id: str
