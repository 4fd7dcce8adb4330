"""What somebody sees first: what waits for them, and what they have set up."""

from __future__ import annotations

from typing import Annotated, Any, Literal, get_args

from pydantic import ConfigDict, Field, model_validator

from services.cases.contract.types.case import CaseRow
from services.cases.contract.types.enums import Status, WaitingOn
from services.chassis.messages import Message, OneLine

Sort = Literal["-updated", "updated", "due", "-submitted"]


class CaseFilters(Message):
    """What narrows and sorts a list of cases."""

    q: Annotated[str, Field(max_length=100), OneLine] = ""
    status: list[Status] = []
    type: str = Field(default="", max_length=40)
    waiting_on: WaitingOn | Literal["somebody"] | None = None
    """`somebody`: either side; what has ended is left out."""
    zone: str = Field(default="", max_length=40)
    assignee: str = Field(default="", max_length=100)
    """A person id, `me` or `none`."""
    due: str = Field(default="", pattern=r"^(overdue|week|month|\d{4}-\d{2}-\d{2})?$")
    """Due by now, within seven or thirty days, or on a day at the latest."""
    urgent: bool = False
    """Only what the firm says is urgent."""
    shared: bool = False
    """Instead of the firm's own cases, those of other firms it takes part in."""
    sort: Sort = "-updated"
    ball: WaitingOn | None = Field(
        default=None,
        description="Deprecated name of `waiting_on`.",
        json_schema_extra={"deprecated": True},
    )

    @model_validator(mode="before")
    @classmethod
    def _mirror_ball(cls, data: Any) -> Any:
        """Set both names from either; `waiting_on` takes precedence."""
        if not isinstance(data, dict):
            return data
        if data.get("waiting_on") in get_args(WaitingOn):
            return {**data, "ball": data["waiting_on"]}
        if data.get("waiting_on") is None and data.get("ball") in get_args(WaitingOn):
            return {**data, "waiting_on": data["ball"]}
        return data


class Overview(Message):
    """Counts of a firm's people's first page; each stops at 100, so that none is ever slow."""

    model_config = ConfigDict(json_schema_serialization_defaults_required=True)

    ours: int
    """Sent in, and it is the firm's turn."""
    shared: int = 0
    """The same in other firms' cases that the firm may answer for."""
    invitations: int = 0
    """Asked onto another firm's case, and not answered yet."""
    theirs: int
    """It is the utility's turn."""
    drafts: int
    unread: int
    """Changed by the utility in the last 30 days and not looked at since."""
    next: list[CaseRow]
    """What the firm must do something with, deadline first; five at most."""


class CaseCount(Message):
    """How many there are; 100 stands for that many or more."""

    count: int


class SavedViewView(Message):
    """Filters somebody has given a name."""

    view_id: str
    name: str
    filters: CaseFilters


class SavedViews(Message):
    """A person's own, oldest first."""

    items: list[SavedViewView]
