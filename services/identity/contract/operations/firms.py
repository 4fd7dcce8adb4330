"""Firms: found, looked up, approved."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Command, Edit, OneLine, Query
from services.chassis.norway import Orgnr
from services.identity.contract.operations.origin import Caller
from services.identity.contract.types.enums import FirmName, FirmStatus, FreeText, Reason
from services.identity.contract.types.firms import (
    EnteredEmails,
    FirmContact,
    FirmHit,
    FirmHits,
    FirmPage,
    FirmView,
    NewFirm,
)
from services.identity.contract.types.registry import RegistryAnswer
from services.identity.contract.types.trades import TradeCode


class FindFirms(Query[FirmHits]):
    """ "Finn mitt firma": by name, tolerant of spelling, or by organisation number (public)."""

    q: Annotated[str, Field(min_length=2, max_length=100), OneLine]
    utility: str
    caller: Caller = Caller()


class NameFirm(Query[FirmHit]):
    """What the public may know of one firm (public). Refuses FirmNotFound."""

    firm_id: str = Field(max_length=100)
    utility: str


class LookUpFirm(Query[RegistryAnswer]):
    """Ask Enhetsregisteret; answers `unavailable` rather than failing (public)."""

    orgnr: Orgnr
    caller: Caller = Caller()


class GetFirm(Query[FirmView]):
    """A firm: one's own, or any at the utility for a registrar."""

    firm_id: str


class GetContact(Query[FirmContact]):
    """How to reach whoever acts for a firm on a case, for those who handle cases.

    Refuses FirmNotFound.
    """

    firm_id: str = Field(max_length=100)
    person_id: str = Field(default="", max_length=100)


class ListFirms(Query[FirmPage]):
    """The registrar's queue."""

    status: FirmStatus | None = None
    """Among those that wait are firms whose new name or profession does."""
    q: Annotated[str, Field(max_length=100), OneLine] = ""
    """A part of the name, or the beginning of the number."""
    warned: bool = False
    """Only those the register has a warning about."""
    cursor: str = ""
    limit: int = Field(default=25, ge=1, le=100)


class ApproveFirm(Command[FirmView]):
    """The registrar lets the firm in at this utility. Refuses FirmNotOpen, FirmProfileChanged."""

    firm_id: str
    edition: str = Field(default="", max_length=40)
    """`FirmView.edition` as it was read: the firm may be called something else by now."""
    note: FreeText = ""


class RejectFirm(Command[FirmView]):
    """The registrar says no, with a reason the firm is told. Refuses as `ApproveFirm` does."""

    firm_id: str
    edition: str = Field(default="", max_length=40)
    reason: Reason


class SuspendFirm(Command[FirmView]):
    """The registrar stops an approved firm, with a reason it is told. Refuses StepUpNeeded."""

    firm_id: str
    reason: Reason


class LiftSuspension(Command[FirmView]):
    """The registrar lets a suspended firm send in again."""

    firm_id: str


class MergeFirm(Command[FirmView]):
    """The registrar makes one firm of two at this utility. Refuses StepUpNeeded, SameFirm.

    People, rights and running cases move to `into`; the answer is that firm.
    """

    firm_id: str
    into: str


class CorrectFirm(Edit[FirmView]):
    """The registrar corrects what a firm is called, or a number that was mistyped.

    `seen` is its `edition`. Refuses StepUpNeeded, FirmElsewhere, Overtaken, and InvalidRequest for
    a number another firm has (merge them instead).
    """

    firm_id: str
    name: FirmName
    orgnr: Orgnr


class ApproveFirmName(Command[FirmView]):
    """The registrar lets the firm be called so. Refuses NameNotWaiting."""

    firm_id: str
    name: FirmName
    """The one that was looked at: the firm may want another by now."""


class RefuseFirmName(Command[FirmView]):
    """The firm keeps its old name, and is told why. Refuses NameNotWaiting."""

    firm_id: str
    name: FirmName
    reason: Reason


class ApproveFirmProfessions(Command[FirmView]):
    """The registrar lets the firm have them. Refuses ProfessionsNotWaiting."""

    firm_id: str
    professions: list[TradeCode] = Field(min_length=1, max_length=20)
    """Those that were looked at: the firm may want others by now."""


class RefuseFirmProfessions(Command[FirmView]):
    """The firm keeps those it has, and is told why. Refuses ProfessionsNotWaiting."""

    firm_id: str
    professions: list[TradeCode] = Field(min_length=1, max_length=20)
    reason: Reason


class ImportFirm(Command[FirmView]):
    """A firm known from before, approved at once if so said (system)."""

    utility: str
    orgnr: Orgnr
    firm: NewFirm
    emails: EnteredEmails | None = None
    professions: list[TradeCode]
    status: Literal["waiting", "approved"] = "approved"
