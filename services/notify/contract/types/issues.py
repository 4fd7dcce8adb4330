"""Types for problem reports about the portal and for published known issues."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Lines, Message, OneLine
from services.notify.contract.types.texts import Texts

IssueState = Literal["new", "known", "mended", "no_fault"]
WhichIssues = Literal["open", "settled"]
Words = Annotated[str, Field(max_length=4000), Lines]


class Circumstances(Message):
    """The technical context attached to a problem report, shown to the reporter before sending."""

    page: Annotated[str, Field(max_length=300), OneLine] = ""
    """The URL of the affected page, without any secret token."""
    request_id: str = Field(default="", pattern="^[0-9a-f]{0,32}$")
    browser: Annotated[str, Field(max_length=400), OneLine] = ""
    """The browser's User-Agent string."""
    build: Annotated[str, Field(max_length=80), OneLine] = ""
    """The release that was running."""


class IssueProgress(Message):
    """The status of a problem report, as shown to its reporter."""

    reference: str
    reported_at: datetime
    state: IssueState
    answer: str = ""
    utility: str


class IssueRow(Message):
    """A problem report in the administrator's list."""

    reference: str
    reported_at: datetime
    state: IssueState
    text: str
    reporter: str
    """The reporter's name and firm, or an anonymous reporter's e-mail address; may be empty."""
    page: str
    doubles: int
    """The number of duplicates merged into this report."""
    published_at: datetime | None


class IssueList(Message):
    """A page of problem reports, newest first."""

    items: list[IssueRow]
    next: str | None = None


class IssueView(IssueRow):
    """A problem report with all its details."""

    seen: Circumstances
    answer: str
    answered_by: str
    part_of: str
    """The report that this one duplicates; empty if it is not merged."""
    joined: list[IssueRow]
    title: Texts
    workaround: Texts
    version: str = ""


class KnownIssue(Message):
    """A problem with the portal that is published for all users."""

    title: Texts
    workaround: Texts
    """What users can do until the problem is fixed."""
    published_at: datetime
    mended_at: datetime | None


class KnownIssues(Message):
    """The known issues that are open or were recently fixed."""

    items: list[KnownIssue]
