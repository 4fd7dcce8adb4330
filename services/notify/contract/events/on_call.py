"""Events for on-call phone numbers."""

from __future__ import annotations

import json
from collections.abc import Iterable
from datetime import datetime
from typing import ClassVar

from pydantic import BaseModel, ConfigDict

from services.chassis.messages import Event

OWN_ROSTERS = "on_call.json"
"""The file in `LIFELINE_DIR` where the lifeline stores the schedules that it has consumed."""
PEER_ROSTERS = "on_call.peers.json"
"""The file in `LIFELINE_DIR` where the gateway stores the schedules from other gateways."""


class PhonesFrom(BaseModel):
    """The on-call phone numbers from `starts_at` until the next entry in the list."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    starts_at: datetime
    phones: tuple[str, ...]


class OnCallChanged(Event):
    """A utility's on-call schedule for the coming weeks changed. The lifeline stores a copy.

    The phones in the current entry of `shifts` are called first, then `phones`.
    """

    aggregate_kind: ClassVar[str] = "on_call"
    aggregate_field: ClassVar[str] = "utility_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"phones", "shifts", "people"})

    utility_id: str
    revision: int
    phones: list[str]
    shifts: list[PhonesFrom] = []
    people: list[str] = []
    """The ids of everyone with a present or coming shift, however far ahead."""

    def phones_at(self, now: datetime) -> tuple[str, ...]:
        """Return the phone numbers to call at `now`, in order."""
        begun = [shift.phones for shift in self.shifts if shift.starts_at <= now]
        return tuple(dict.fromkeys([*(begun[-1] if begun else ()), *self.phones]))


def read_on_call(content: bytes) -> dict[str, OnCallChanged]:
    """Parse the lifeline's on-call file into schedules by utility. Raises ValueError."""
    return {
        utility: OnCallChanged.model_validate({**entry, "utility_id": utility})
        for utility, entry in json.loads(content).items()
    }


def newest_rosters(rosters: Iterable[OnCallChanged]) -> dict[str, OnCallChanged]:
    """Return each utility's schedule with the highest revision."""
    return {each.utility_id: each for each in sorted(rosters, key=lambda each: each.revision)}
