"""Events about appeals."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar, Literal

from services.cases.contract.events.case_event import CaseEvent, SentWithFiles
from services.cases.contract.types.enums import AppealStep, Texts
from services.cases.contract.types.parties import PersonRef


class CaseAppealed(SentWithFiles):
    """The decision was appealed; `late` is true if the appeal deadline had passed."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"text"})
    text: str
    received_at: datetime
    appeal_until: datetime | None
    late: bool
    by_other_party: bool = False
    """Whether someone other than the applicant appealed, such as the owner in a firm's case."""
    body: Texts | None


class AppealPrepared(CaseEvent):
    """The utility upholds its decision and has written its letter to the appeal body."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"letter", "view", "text"})
    letter: str
    view: str
    """The utility's assessment of the appeal."""
    language: Literal["nb", "nn", "en"]
    """Language of `letter` and `view`."""
    prepared_by: PersonRef
    prepared_at: datetime
    again: bool
    """Whether this letter replaces an earlier one."""
    body: Texts | None
    text: str = ""
    """Text of the appeal.

    Empty, and the dates None, if the decision was made outside the portal.
    """
    received_at: datetime | None = None
    decided_at: datetime | None = None
    appellant: str = ""
    """The firm that appealed. If it is empty, the case's applicant did."""


class AppealHandled(CaseEvent):
    """An appeal's state changed, for example by admission or forwarding; `reason` is the
    explanation shown to the firm.
    """

    unaudited: ClassVar[frozenset[str]] = frozenset({"reason"})
    step: AppealStep
    reason: str
    body: Texts | None
