"""The capacities to which messages are addressed. `recipients.resolve` finds their holders."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from pydantic import BaseModel, ConfigDict, Field

from services.cases.contract.readers import FIRM_WRITERS


class Capacity(BaseModel):
    """Who is entitled to a message at a utility, however that changes before it is sent.

    It is the person `person_id`, or else the present contact or caseworker of `case_id`, if they
    have one of `roles`: in the firm `firm_id`, or else on the staff. With neither, it is the firm's
    own address, or else all staff with one of the roles. Deliveries store it as JSON.
    """

    model_config = ConfigDict(frozen=True)

    person_id: str = ""
    case_id: str = ""
    firm_id: str = ""
    roles: tuple[str, ...] = ()
    is_own: bool = False
    """Whether the message is the person's own matter, for which an active account is enough."""
    but: tuple[str, ...] = ()
    """The holders of the roles to leave out."""
    new_work: bool = False
    """Whether to leave out the holders of the roles who want no mail about new work."""
    otherwise: Capacity | None = None
    """Who gets the message if nobody holds this capacity."""
    own: Mapping[str, str] = Field(default={}, exclude=True)
    """Template values that are specific to the holder."""

    def stored(self) -> dict[str, Any]:
        return self.model_dump(mode="json", exclude_defaults=True)


def firm(firm_id: str, **own: str) -> Capacity:
    """Return the address that the firm has given the utility."""
    return Capacity(firm_id=firm_id, own=own)


def for_firm(
    person_id: str | None, firm_id: str, case_id: str = "", roles: Collection[str] = FIRM_WRITERS
) -> Capacity:
    """Return a person who acts for a firm; otherwise the case's contact, and then the firm."""
    found = firm(firm_id)
    if case_id:
        found = Capacity(case_id=case_id, firm_id=firm_id, roles=FIRM_WRITERS, otherwise=found)
    if person_id:
        found = Capacity(person_id=person_id, firm_id=firm_id, roles=(*roles,), otherwise=found)
    return found


def contact_and_firm(person_id: str | None, firm_id: str, case_id: str = "") -> list[Capacity]:
    """Return the contact person and the firm. Staff post the letters of a case without a firm."""
    return [for_firm(person_id, firm_id, case_id), firm(firm_id)] if firm_id else []


def role(*roles: str, but: Collection[str] = (), otherwise: Capacity | None = None) -> Capacity:
    """Return the staff who have one of the roles."""
    return Capacity(roles=roles, but=(*but,), otherwise=otherwise)


def new_work(*roles: str, otherwise: Capacity | None = None) -> Capacity:
    """Return the staff who have one of the roles, and want mail about new work."""
    return Capacity(roles=roles, new_work=True, otherwise=otherwise)


def in_role(person_id: str, *roles: str) -> Capacity:
    """Return a member of staff, for a message that would be untrue if sent to anyone else."""
    return Capacity(person_id=person_id, roles=roles)


def on_case(person_id: str | None, case_id: str, *roles: str) -> Capacity:
    """Return a member of staff; otherwise the case's caseworker, and then the caseworkers."""
    office = new_work("caseworker", otherwise=role("caseworker"))
    present = Capacity(case_id=case_id, roles=("caseworker",), otherwise=office)
    named = Capacity(person_id=person_id or "", roles=roles or present.roles, otherwise=present)
    return named if person_id else present


def account(person_id: str, **own: str) -> Capacity:
    """Return a person as the owner of their account."""
    return Capacity(person_id=person_id, is_own=True, own=own)
