"""The lifeline's on-call list: a copy on disk of notify's schedule, with configured fallback
phones.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path
from threading import Lock

from services.chassis.disk import identity_of, write_atomically
from services.chassis.logging import logger
from services.notify.contract.events.on_call import (
    OWN_ROSTERS,
    PEER_ROSTERS,
    OnCallChanged,
    newest_rosters,
    read_on_call,
)

log = logger(__name__)


class OnCallList:
    """On-call phones by utility and time. An older revision never overwrites a newer one."""

    def __init__(self, folder: Path, configured: Sequence[str]) -> None:
        self._file, self._peers_file = folder / OWN_ROSTERS, folder / PEER_ROSTERS
        self._configured = tuple(configured)
        self._lock = Lock()
        self._by_utility = _read(self._file)
        self._peers_identity: object = None

    def _current(self) -> dict[str, OnCallChanged]:
        """Return the schedules, including newer ones that the gateway has from its peers."""
        identity = identity_of(self._peers_file)
        if identity != self._peers_identity:
            with self._lock:
                known = [*_read(self._peers_file).values(), *self._by_utility.values()]
                self._by_utility, self._peers_identity = newest_rosters(known), identity
        return self._by_utility

    def update(self, change: OnCallChanged) -> None:
        """Apply a newer schedule, writing it to disk before it takes effect."""
        with self._lock:
            known = self._by_utility.get(change.utility_id)
            if known is not None and known.revision >= change.revision:
                return
            latest = {**self._by_utility, change.utility_id: change}
            written = {utility: each.model_dump(mode="json") for utility, each in latest.items()}
            self._file.parent.mkdir(parents=True, exist_ok=True)
            write_atomically(self._file, json.dumps(written, indent=2))
            self._by_utility = latest

    @property
    def utilities(self) -> Sequence[str]:
        """The utilities whose schedule has been received from notify."""
        return sorted(self._current())

    def phones(self, utility: str, now: datetime) -> tuple[str, ...]:
        """Return the phones to call at `now` in order, or the configured ones if the utility has
        none.
        """
        named = self._current().get(utility)
        return (named.phones_at(now) if named else ()) or self._configured

    def ensure_known(self) -> None:
        """Raise LookupError if there is no phone to call at all."""
        named = any(each.phones or each.shifts for each in self._current().values())
        if not self._configured and not named:
            raise LookupError("no phone to page")


def _read(file: Path) -> dict[str, OnCallChanged]:
    try:
        return read_on_call(file.read_bytes())
    except FileNotFoundError:
        return {}
    except (OSError, ValueError, AttributeError) as problem:
        log.error("on_call_list_unreadable", file=file.name, problem=type(problem).__name__)
        return {}
