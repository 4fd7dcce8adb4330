"""The lifeline's on-call list: a copy on disk of notify's schedule, with configured fallback
phones.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path
from threading import Lock

from services.chassis.logging import logger
from services.notify.contract.events.on_call import OnCallChanged, read_on_call
from services.notify.lifeline.disk import write_atomically

log = logger(__name__)


class OnCallList:
    """On-call phones by utility and time. An older revision never overwrites a newer one."""

    def __init__(self, folder: Path, configured: Sequence[str]) -> None:
        self._file = folder / "on_call.json"
        self._configured = tuple(configured)
        self._lock = Lock()
        self._by_utility = self._read()

    def _read(self) -> dict[str, OnCallChanged]:
        try:
            return read_on_call(self._file.read_bytes())
        except FileNotFoundError:
            return {}
        except (OSError, ValueError, AttributeError) as problem:
            log.error("on_call_list_unreadable", problem=type(problem).__name__)
            return {}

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
        return sorted(self._by_utility)

    def phones(self, utility: str, now: datetime) -> tuple[str, ...]:
        """Return the phones to call at `now` in order, or the configured ones if the utility has
        none.
        """
        named = self._by_utility.get(utility)
        return (named.phones_at(now) if named else ()) or self._configured

    def ensure_known(self) -> None:
        """Raise LookupError if there is no phone to call at all."""
        named = any(each.phones or each.shifts for each in self._by_utility.values())
        if not self._configured and not named:
            raise LookupError("no phone to page")
