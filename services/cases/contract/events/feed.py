"""The event that carries new items of the change feed."""

from __future__ import annotations

from typing import ClassVar

from services.cases.contract.types.feed import Change
from services.chassis.messages import Event


class FeedExtended(Event):
    """Changes were added to the feeds at one utility."""

    aggregate_kind: ClassVar[str] = "feed"
    aggregate_field: ClassVar[str] = "utility"
    audited: ClassVar[bool] = False

    utility: str
    changes: dict[str, list[Change]]
    """The new items of each feed, by firm id; the utility's own feed has the empty id."""
