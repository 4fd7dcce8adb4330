"""Mapping of service events to live updates, which carry only IDs for the browser to fetch."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Literal

from services.cases.contract.events.dialogue import NoteWritten
from services.cases.contract.events.exemptions import ExemptionGranted, ExemptionRevoked
from services.cases.contract.events.freezes import FreezeChanged
from services.cases.contract.events.journal import OpinionRecorded
from services.chassis.messages import Actor, Envelope
from services.documents.contract.events import (
    DecisionOpened,
    DocumentAccepted,
    DocumentPublished,
    DocumentRejected,
    DocumentsEntered,
    DocumentShielded,
    DocumentUploaded,
    JournalKept,
    LetterIssued,
    ReceiptIssued,
    ShieldingLifted,
)
from services.identity.contract.events.firms import (
    FirmApproved,
    FirmChanged,
    FirmRegistered,
    FirmRejected,
)
from services.notify.contract.events.incidents import (
    IncidentAcknowledged,
    IncidentChanged,
    IncidentReopened,
    IncidentReported,
    IncidentResolved,
    PageAccepted,
    SourceResolved,
)
from services.notify.contract.events.news import NewsPublished, NewsWithdrawn
from services.notify.contract.events.public_notices import PublicNoticePublished

Audience = Literal["all", "staff", "firm_and_staff"]

_DOCUMENTS = (
    DocumentUploaded,
    DocumentAccepted,
    DocumentRejected,
    DocumentPublished,
    DocumentsEntered,
    DocumentShielded,
    ShieldingLifted,
    LetterIssued,
    ReceiptIssued,
)
_INCIDENTS = (
    IncidentReported,
    PageAccepted,
    IncidentAcknowledged,
    IncidentChanged,
    IncidentResolved,
    SourceResolved,
    IncidentReopened,
)
DOCUMENT_TYPES = frozenset(event.type_name() for event in _DOCUMENTS)
_TOPICS: dict[str, tuple[str, Audience, str]] = {
    ExemptionGranted.type_name(): ("notices", "firm_and_staff", "firm_id"),
    ExemptionRevoked.type_name(): ("notices", "firm_and_staff", "firm_id"),
    NoteWritten.type_name(): ("case", "staff", "case_id"),
    DecisionOpened.type_name(): ("case", "staff", "case_id"),
    OpinionRecorded.type_name(): ("case", "staff", "case_id"),
    JournalKept.type_name(): ("case", "staff", "case_id"),
    FreezeChanged.type_name(): ("notices", "all", "freeze_id"),
    NewsPublished.type_name(): ("news", "all", "slug"),
    NewsWithdrawn.type_name(): ("news", "all", "slug"),
    PublicNoticePublished.type_name(): ("public_notice", "all", "notice_id"),
    **{event.type_name(): ("incident", "staff", "reference") for event in _INCIDENTS},
    FirmRegistered.type_name(): ("firm", "firm_and_staff", "firm_id"),
    FirmApproved.type_name(): ("firm", "firm_and_staff", "firm_id"),
    FirmRejected.type_name(): ("firm", "firm_and_staff", "firm_id"),
    FirmChanged.type_name(): ("firm", "firm_and_staff", "firm_id"),
}


@dataclass(frozen=True)
class CaseAudience:
    """The firms and utility that may see a case. A draft is visible only to its firms."""

    firm_id: str
    utility: str
    draft: bool
    parties: frozenset[str] = frozenset()
    """IDs of the other firms currently on the case."""

    def is_of(self, actor: Actor) -> bool:
        """Return whether the actor may see the case."""
        if actor.audience == "contractor":
            on_it = actor.firm_id == self.firm_id or actor.firm_id in self.parties
            return on_it and actor.utility == self.utility
        return actor.audience == "operator" and actor.utility == self.utility and not self.draft


@dataclass(frozen=True)
class Note:
    """A server-sent event for the browser: a name and a body of identifiers."""

    name: str
    body: dict[str, Any]
    key: str
    """A later update with the same key replaces an earlier one not yet sent."""


def case_note(case_id: str, sequence: int) -> Note:
    """Return the live update announcing that a case has changed."""
    return Note("case", {"case_id": case_id, "sequence": sequence}, f"case:{case_id}")


def topic_note(envelope: Envelope, actor: Actor) -> Note | None:
    """Return the live update for an event in `_TOPICS`; None if it does not concern the actor."""
    topic = _TOPICS.get(envelope.type)
    if topic is None or envelope.utility != actor.utility:
        return None
    name, audience, field = topic
    subject = str(envelope.data.get(field, ""))
    staff = actor.audience == "operator"
    concerned = {
        "all": True,
        "staff": staff,
        "firm_and_staff": staff or subject == actor.firm_id,
    }[audience]
    if not concerned:
        return None
    if name == "case":
        return case_note(subject, envelope.sequence)
    return Note(name, {field: subject}, f"{name}:{subject}")


def case_audience_of(envelope: Envelope) -> CaseAudience | None:
    """Return who may see the case in an event from the cases service; None for other events."""
    firm = envelope.data.get("firm")
    if (
        envelope.source != "cases"
        or not isinstance(firm, dict)
        or envelope.type == OpinionRecorded.type_name()
    ):
        return None
    return CaseAudience(
        firm_id=str(firm.get("firm_id", "")),
        utility=envelope.utility,
        draft=envelope.data.get("status") == "draft",
        parties=frozenset(envelope.data.get("parties") or ()),
    )
