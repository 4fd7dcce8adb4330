"""Types for the firms, people and zones involved in a case."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Any, Literal

from pydantic import Field

from services.cases.contract.types.enums import Texts
from services.chassis.messages import Message, OneLine

PartyRole = Literal["SOK", "PRO", "UTF"]
"""Roles from plan- og bygningsloven chapter 23: applicant (SOK), designer (PRO) and contractor
(UTF).
"""

PartyRight = Literal["read", "contribute"]
"""Access rights of a party.

`contribute` allows sending files and messages and answering deficiency items. Only the applicant
may edit the form, submit, withdraw or appeal.
"""

PartyState = Literal["invited", "active", "declined", "ended"]

Standing = Literal["applicant", "contribute", "read", "former", "utility"]
"""The caller's relationship to a case, which determines their access; `utility` for staff."""


class FirmRef(Message):
    """A snapshot of a firm's identity, as recorded on the case."""

    firm_id: str
    name: str
    orgnr: str


class PersonRef(Message):
    """A snapshot of a person's id and name."""

    person_id: str
    name: str


class ClientView(Message):
    """The client (tiltakshaver) for whom the work or permit is.

    A party to the case, but neither a user nor the applicant.
    """

    kind: Literal["business", "person"]
    name: str
    orgnr: str = ""
    contact: str = ""
    """The contact person, if the client is a business."""
    address: str = ""
    email: str = ""
    mobile: str = ""


class ApplicantView(Message):
    """Who a case belongs to: a firm, or a person who has no account and gets letters by post."""

    kind: Literal["firm", "person"]
    name: str
    orgnr: str = ""
    postal_address: str = ""
    """Set only for a person."""

    @classmethod
    def of(cls, firm: FirmRef, addressee: ClientView | None = None) -> ApplicantView:
        """Return the person to whom the case's letters are addressed, or else its firm."""
        if addressee:
            return cls(kind="person", name=addressee.name, postal_address=addressee.address)
        return cls(kind="firm", name=firm.name, orgnr=firm.orgnr)

    @property
    def is_person(self) -> bool:
        return self.kind == "person"


def firm_as_applicant(fields: dict[str, Any]) -> ApplicantView:
    """Return the default `applicant` of a view, which snapshots from earlier releases lack."""
    return ApplicantView.of(fields.get("firm", NO_FIRM))


NO_FIRM = FirmRef(firm_id="", name="Uten foretak", orgnr="")
"""The `firm` of a person's case. It is written to the audit log, so it does not name the person."""


class FirmPeople(Message):
    """A firm's people, sorted by name."""

    items: list[PersonRef]


class ZoneView(Message):
    """The zone that handles an area, with its contact details."""

    code: str
    name: str
    email: str
    phone: str


class PartyView(Message):
    """A firm on a case. The applicant has no `party_id`, because only a transfer can replace it."""

    party_id: str | None
    firm: FirmRef
    role: PartyRole
    right: PartyRight
    state: PartyState
    since: datetime | None


class InvitationView(Message):
    """The summary of a case that an invited firm can see before accepting."""

    party_id: str
    case_id: str
    number: str | None
    type_title: Texts
    place: str
    applicant: FirmRef
    invited_by: PersonRef
    role: PartyRole
    right: PartyRight
    invited_at: datetime


class Invitations(Message):
    """A firm's invitations to cases, newest first."""

    items: list[InvitationView]


class CaseLink(Message):
    """A reference to a related case."""

    case_id: str
    number: str | None


class FormerCase(Message):
    """A case that was transferred from the caller's firm to another."""

    case_id: str
    number: str | None
    type_title: Texts
    title: str
    place: str
    until: datetime


class FormerCases(Message):
    """Cases transferred from the caller's firm, most recent transfer first."""

    items: list[FormerCase]


class Confirmation(Message):
    """A record of how a firm agreed to the transfer of a case."""

    side: Literal["former", "new"]
    by: Annotated[str, Field(min_length=2, max_length=100), OneLine]
    """Name of the person who confirmed on the firm's behalf."""
    how: Literal["letter", "email", "phone", "meeting", "portal"]
