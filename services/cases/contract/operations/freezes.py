"""Freeze windows."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.cases.contract.types.enums import Switch
from services.cases.contract.types.freezes import FreezeView, FreezeWindows
from services.chassis.messages import Command, Edit, Lines, Query
from services.chassis.norway import Instant


class PlanFreeze(Command[FreezeView]):
    """An administrator plans a freeze window. Refuses BadInterval, FreezesOverlap."""

    starts_at: Instant
    ends_at: Instant
    blocks: list[Switch] = Field(min_length=1)
    reason: dict[Literal["nb", "nn", "en"], Annotated[str, Lines]]
    """In bokmål at least."""
    announce_at: Instant | None = None
    """When the public is told; at once unless a later instant is given."""


class ChangeFreeze(Edit[FreezeView]):
    """Change or cancel a freeze; every banner and date follows, and who was told is told anew.

    What is left out stays as it is. Refuses BadInterval, FreezesOverlap, Overtaken.
    """

    freeze_id: str
    starts_at: Instant | None = None
    ends_at: Instant | None = None
    blocks: list[Switch] | None = Field(default=None, min_length=1)
    reason: dict[Literal["nb", "nn", "en"], Annotated[str, Lines]] | None = None
    cancel: bool = False


class MoveFreeze(ChangeFreeze):
    """Deprecated name of `ChangeFreeze`."""


class ListFreezes(Query[FreezeWindows]):
    """Every freeze of the utility (staff)."""


class GetNotices(Query[FreezeWindows]):
    """Running and coming freezes (public)."""

    utility: str
