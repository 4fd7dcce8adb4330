"""The contents of the portal's most visited pages."""

from __future__ import annotations

from services.cases.contract.types.calendar import CalendarEntry
from services.cases.contract.types.case import CasePage, CaseRow, CaseView, TimelineEntry
from services.cases.contract.types.context import CasesOnProperty, Colleagues
from services.cases.contract.types.deficiencies import SubmissionView
from services.cases.contract.types.dialogue import Dialogue
from services.cases.contract.types.duties import DutyView
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.firm_requests import FirmRequestView
from services.cases.contract.types.overview import Overview, SavedViewView, UsualTypes
from services.cases.contract.types.parties import PersonRef
from services.cases.contract.types.queue import DEFAULT_COLUMNS, QueueColumn, QueueCounts
from services.cases.contract.types.standard_texts import CaseTexts
from services.chassis.messages import Message

MAX_MESSAGES = 30
START_PAGE_ROWS = 3
"""Rows in each section of the start page. The counts open the whole lists."""


class StartPageContent(Message):
    """A firm's visits today, work in progress, deadlines and latest cases."""

    overview: Overview
    latest: list[CaseRow] = []
    shared: list[CaseRow] = []
    """The latest of other firms' cases that the firm is a party to."""
    started: list[CaseRow] = []
    water_off: list[CaseRow] = []
    """The cases in which the water is off, and no turn-on has a time."""
    today: list[CalendarEntry] = []
    requests: list[FirmRequestView] = []
    only_duty: DutyView | None = None
    """The firm's open permit obligation, if it has exactly one."""
    usual_types: UsualTypes


class CaseListContent(Message):
    """A page of a firm's cases."""

    found: CasePage
    shared: list[CaseRow] = []
    """On the first page, a few matches among the cases that the firm is a party to."""
    fitters: list[str] = []
    contacts: list[PersonRef] = []
    counts: dict[str, int] = {}
    """`to_do`, `theirs` and `drafts`, as in `Overview`."""
    views: list[SavedViewView] = []


class QueueContent(Message):
    """A page of the staff queue."""

    found: CasePage
    counts: QueueCounts
    columns: list[QueueColumn] = [*DEFAULT_COLUMNS]
    views: list[SavedViewView] = []


class CasePageContent(Message):
    """A case with its history and latest messages."""

    case: CaseView
    timeline: list[TimelineEntry]
    dialogue: Dialogue | None = None
    """None for a firm that the case was transferred from."""
    versions: list[SubmissionView] = []
    """The submissions, if a reply to a deficiency letter may have changed the form."""
    has_news: bool = False
    """Whether the other side has changed the case since the caller last saw it."""


class StaffCasePageContent(CasePageContent):
    """A case with what staff see beside it."""

    on_property: CasesOnProperty | None = None
    present: Colleagues | None = None
    texts: CaseTexts | None = None
    """The standard texts, if the caller can write a letter now."""


class ReferenceData(Message):
    """The choices of filters and forms. Firms get only `types`."""

    types: dict[str, Texts] = {}
    """Titles by code, in catalogue order. Staff also get the types that are not offered."""
    zones: dict[str, str] = {}
    """Names by code, in alphabetical order."""
    caseworkers: list[PersonRef] = []
    readers: list[PersonRef] = []
    """The staff who can read cases, and so can be mentioned in an internal note."""
