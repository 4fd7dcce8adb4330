"""Queries that return all that one of the portal's pages shows. API keys cannot use them."""

from __future__ import annotations

from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.pages import (
    CaseListContent,
    CasePageContent,
    QueueContent,
    ReferenceData,
    StaffCasePageContent,
    StartPageContent,
)
from services.chassis.messages import Query
from services.chassis.messages.access import firm, staff


class LoadStartPage(Query[StartPageContent]):
    """Return a firm's start page."""

    access = firm()


class LoadCaseList(Query[CaseListContent]):
    """Return a page of a firm's cases, with its saved views and the choices of its filters."""

    access = firm()

    wanted: ListCases
    rows_only: bool = False


class LoadQueue(Query[QueueContent]):
    """Return a page of the staff queue, with its counts and the caller's columns and views."""

    access = staff()

    wanted: ListCases


class LoadCasePage(Query[CasePageContent]):
    """Return a case with its history and latest messages. Raises CaseNotFound."""

    access = firm() | staff()

    case_id: str


class LoadStaffCasePage(Query[StaffCasePageContent]):
    """Return what `LoadCasePage` does, and what staff see beside it. Raises CaseNotFound."""

    access = staff()

    case_id: str


class GetReferenceData(Query[ReferenceData]):
    """Return the data that is the same for all users of a portal at the caller's utility.

    It may be cached until `ReferenceDataChanged`, except that a case type can be scheduled.
    """

    access = firm() | staff()
