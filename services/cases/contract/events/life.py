"""Events about creating, submitting, assigning and withdrawing a case."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.approvals import Approval
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import CaseLink, ClientView, PersonRef, ZoneView


class CaseCreated(CaseEvent):
    """A draft exists; documents may be uploaded to it."""


class CaseSubmitted(CaseEvent):
    """The firm submitted the case.

    Audit log only: other services get `CaseReceived` from the same transaction.
    """

    audit_only: ClassVar[bool] = True
    document_ids: list[str]


class ReceiptEvent(CaseEvent):
    """Base class of the events that have a receipt's content."""

    unaudited: ClassVar[frozenset[str]] = frozenset(
        {"summary", "translations", "client", "approval"}
    )
    received_at: datetime
    expected_by: datetime | None
    zone: ZoneView | None
    is_appeal: bool = False
    approval: Approval | None = None
    """None for an appeal, and in events from earlier releases."""
    summary: list[tuple[Texts, str]]
    """Label and shown value of each answered field, for the receipt; values in bokmål."""
    translations: dict[int, Texts] = {}
    """Translations of the values that differ by language, by index in `summary`."""
    client: ClientView | None = None
    document_ids: list[str] | None = None
    """Files attached to the form.

    None, in events from earlier releases, means all the case's files.
    """


class CaseReceived(ReceiptEvent):
    """The utility received the case and gave it a number and a zone; a receipt follows."""

    unaudited: ClassVar[frozenset[str]] = ReceiptEvent.unaudited | {"persons"}
    persons: list[str] = []
    """See `CaseRecord.persons`."""


class CaseFollowed(CaseEvent):
    """The firm submitted a case that refers to this one, such as a supplement, revised plans or an
    exemption request.
    """

    following: CaseLink
    following_title: Texts


class CaseAssigned(CaseEvent):
    """The case was assigned to another caseworker, or unassigned."""

    former: PersonRef | None = None
    """The previous caseworker."""
    assigned_by: PersonRef | None = None
    """The user who reassigned the case; None if the system did so because a caseworker left."""
    with_others: bool = False
    """Whether this is part of a bulk reassignment, which `CasesHandedOver` summarises."""


class CaseWithdrawn(CaseEvent):
    """The applicant withdrew the case, or staff cancelled its registration."""

    cancelled: bool = False


class RegistrationCorrected(CaseEvent):
    """Staff corrected a person's name, postal address or answers."""


class PostingRecorded(CaseEvent):
    """A letter to a person was marked as sent, or that mark was removed."""


class ReceiptReissued(ReceiptEvent):
    """Staff asked for a new receipt, because a person's had been overtaken before it was posted."""


class PersonNotified(CaseEvent):
    """A letter was written to the person who applied; it is in `steps`."""


class CaseRestored(CaseEvent):
    """A backup was restored, which has undone the case's later steps."""
