"""Firms: for the public, their own people and the registrar."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated

from pydantic import AfterValidator, Field, TypeAdapter

from services.chassis.messages import Email, Message, OneLine, StoredEmail
from services.chassis.norway import NoNationalId, Orgnr, Phone
from services.identity.contract.types.enums import FirmName, FirmRole, FirmStatus, Language
from services.identity.contract.types.registry import RegistryAnswer, SimilarFirm
from services.identity.contract.types.trades import Profession


class FirmEmails(Message):
    """E-mail addresses by purpose."""

    post: StoredEmail
    invoice: StoredEmail | None = None
    contact: StoredEmail | None = None
    """Whom the utility writes to about the firm itself."""


_BY_PURPOSE = TypeAdapter(dict[str, Email])


def _valid(emails: FirmEmails) -> FirmEmails:
    return emails.model_copy(
        update=_BY_PURPOSE.validate_python(emails.model_dump(exclude_none=True))
    )


EnteredEmails = Annotated[FirmEmails, AfterValidator(_valid)]
"""Addresses in a request. `FirmEmails` alone also loads what earlier releases stored."""


class FirmDetails(Message):
    """A firm's own description, as stored with a pending registration."""

    name: FirmName
    municipality: Annotated[str, Field(min_length=2, max_length=60), NoNationalId, OneLine]
    phone: Phone
    emails: FirmEmails


class NewFirm(FirmDetails):
    """A firm as its first administrator describes it."""

    emails: EnteredEmails


class FirmHit(Message):
    """What the public may know of a firm, and nothing more."""

    firm_id: str
    name: str
    orgnr: Orgnr
    municipality: str
    approved: bool


class FirmHits(Message):
    """Best match first, at most 20."""

    items: list[FirmHit]


class FirmRow(Message):
    """A firm in the registrar's queue."""

    firm_id: str
    name: str
    orgnr: str
    municipality: str
    status: FirmStatus
    professions: list[str]
    trades: list[Profession] = []
    """The same professions with their titles."""
    waiting_since: datetime | None
    registry: RegistryAnswer | None
    wanted_name: str = ""
    """A new name that waits for the registrar; until then the old one stands."""
    wanted_trades: list[Profession] = []
    """The same of professions: all it would have."""


class FirmPage(Message):
    """Oldest waiting first."""

    items: list[FirmRow]
    next: str | None = None


class FirmPerson(Message):
    """A person of a firm as the registrar sees them."""

    name: str
    email: str
    mobile: str
    roles: list[FirmRole]


class FirmContact(Message):
    """Whom to ring or write to about a firm's case."""

    name: str = ""
    """Empty when the person is not of the firm any more: then it is the firm itself."""
    phone: str
    email: str


class FirmView(FirmRow):
    """A firm, for its registrar or its own people."""

    edition: str = ""
    """Another one as soon as the firm or the register says something else."""
    phone: str
    emails: FirmEmails
    people: list[FirmPerson]
    reason: str = ""
    """Why it was turned down or suspended."""
    language: Language = "nb"
    main_orgnr: str | None = None
    """The main unit's number, when the firm is a sub-unit."""
    merged_into: str | None = None
    """The firm that took it over here."""
    similar: list[SimilarFirm] = []
    """For the registrar: firms that may be the same."""
