"""The files through which a gateway connects its own lifeline to the lifelines of its peers."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from threading import Lock

from gateway.emergency.on_call import read_rosters
from services.chassis import clock
from services.chassis.disk import identity_of, replace_file, write_atomically
from services.notify.contract.events.on_call import (
    OWN_ROSTERS,
    PEER_ROSTERS,
    OnCallChanged,
    newest_rosters,
)
from services.notify.contract.types.lifelines import (
    CONTACTS,
    STANDBY,
    Contact,
    Contacts,
    Standby,
    recent,
)
from services.notify.contract.types.on_call import VOUCHED

VOUCHED_SECONDS = 12.0
"""Age of the heartbeat file, touched every 5 s, at which the lifeline counts as unable to call."""
MAX_ROSTERS = 20
"""Rosters per reply. A new replica gets the rest in the following replies."""


class LifelineFolder:
    """A cached view of `LIFELINE_DIR`. Only `newer_than` and the attributes avoid disk I/O."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._lock = Lock()
        self._roster_files: object = None
        self.rosters: Mapping[str, OnCallChanged] = {}
        self.contacts: list[Contact] = []
        self.is_on_time = False
        """Whether the lifeline is running and has no overdue call."""

    def refresh(self) -> None:
        """Read what the lifeline has written."""
        now = clock.now()
        self.is_on_time, contacts = False, []
        with suppress(OSError):
            age = now.timestamp() - (self._folder / VOUCHED).stat().st_mtime
            self.is_on_time = age < VOUCHED_SECONDS
        with suppress(OSError, ValueError):
            contacts = Contacts.model_validate_json((self._folder / CONTACTS).read_bytes()).items
        self.contacts = recent(contacts, now)
        with self._lock:
            files = [identity_of(self._folder / name) for name in (OWN_ROSTERS, PEER_ROSTERS)]
            if files != self._roster_files:
                self._roster_files, self.rosters = files, read_rosters(self._folder)

    def newer_than(self, revisions: Mapping[str, int]) -> list[OnCallChanged]:
        """Return rosters that a peer with these revisions lacks."""
        ours = self.rosters.items()
        return [each for code, each in ours if each.revision > revisions.get(code, -1)][
            :MAX_ROSTERS
        ]

    def store_rosters(self, received: Iterable[OnCallChanged]) -> None:
        """Durably store peers' rosters, retaining the highest revision of each. Raises OSError."""
        with self._lock:
            latest = newest_rosters([*self.rosters.values(), *received])
            written = {utility: each.model_dump(mode="json") for utility, each in latest.items()}
            self._folder.mkdir(parents=True, exist_ok=True)
            write_atomically(self._folder / PEER_ROSTERS, json.dumps(written))
            self.rosters = latest

    def write_standby(self, standby: Standby) -> None:
        """Publish the lifeline's place in the calling order. Raises OSError."""
        self._folder.mkdir(parents=True, exist_ok=True)
        replace_file(self._folder / STANDBY, standby.model_dump_json())

    def remove_standby(self) -> None:
        """Make the lifeline act alone again after replication has been turned off."""
        with suppress(OSError):
            (self._folder / STANDBY).unlink()
