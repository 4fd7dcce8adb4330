"""Poll the spool several times a second, and call about reports that notify has not paged."""

from __future__ import annotations

import threading
from collections import defaultdict
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

from services.chassis import clock
from services.chassis.logging import logger
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.on_call import VOUCHED
from services.notify.delivery.rules.call_limits import call_order
from services.notify.lifeline.metrics import PENDING, STANDBY
from services.notify.lifeline.policy import MARKER_RETENTION, is_due, is_late
from services.notify.lifeline.replicas import Replicas
from services.notify.lifeline.ringing import Dialler
from services.notify.lifeline.spool import Spool

log = logger(__name__)
LOOK_EVERY_SECONDS = 0.2
PAUSE_FACTOR = 4
"""The pause after a scan as a multiple of its duration, since a full folder takes longer."""
MAX_PAUSE_SECONDS = 1.0
CONCURRENT_CALLS = 8
MAX_REPORTS_PER_CALL = 5000
STALE_SECONDS = 5.0
HEARTBEAT_SECONDS = 5.0
TIDY_EVERY_SECONDS = 3600.0


@dataclass
class _Tries:
    """This process's call attempts for a report. Lost at a restart, which costs one extra call."""

    count: int = 0
    last_at: datetime | None = None
    due_at: datetime | None = None
    """When this process first found the report due."""
    ongoing: Future[None] | None = None


class Watch:
    """The spool watcher. Calls run in a thread pool, so a hung provider does not block the scan."""

    def __init__(self, spool: Spool, ringer: Dialler, folder: Path) -> None:
        """Create a watcher. `folder` holds its heartbeat file and its rank among the lifelines."""
        self._vouched, self._vouched_at = folder / VOUCHED, float("-inf")
        self._replicas = Replicas(folder)
        self._spool = spool
        self._ringer = ringer
        self._tries: dict[str, _Tries] = {}
        self._pool = ThreadPoolExecutor(CONCURRENT_CALLS, thread_name_prefix="ring")
        self._looked_at = clock.monotonic()
        self._tidied_at = float("-inf")

    def ensure_awake(self) -> None:
        """Raise TimeoutError if the spool has not been scanned recently."""
        if clock.monotonic() - self._looked_at > STALE_SECONDS:
            raise TimeoutError("the spool has not been scanned recently")

    def run(self, stopping: threading.Event) -> None:
        """Scan until `stopping` is set. Errors are logged and do not end the loop."""
        while not stopping.is_set():
            began = clock.monotonic()
            try:
                self.look()
            except Exception:
                log.exception("poll_failed")
            took = clock.monotonic() - began
            stopping.wait(min(max(LOOK_EVERY_SECONDS, took * PAUSE_FACTOR), MAX_PAUSE_SECONDS))
        self._pool.shutdown(wait=True, cancel_futures=True)

    def look(self) -> None:
        """Scan the spool once, and start one call per utility about its due reports."""
        now = clock.now()
        waiting = self._spool.unsettled()
        self._tries = {each.reference: self._tries_of(each.reference) for each in waiting}
        due: defaultdict[str, list[EmergencyReport]] = defaultdict(list)
        delay = self._replicas.others(now).delay
        for report in waiting:
            if self._is_due(report, now, delay):
                due[report.utility].append(report)
        for reports in due.values():
            reports.sort(key=lambda each: call_order(each.source_count, each.reported_at))
            self._start(reports[:MAX_REPORTS_PER_CALL])
        PENDING.set(len(waiting))
        STANDBY.set(delay.total_seconds())
        self._looked_at = clock.monotonic()
        if not any(is_late(report, now) for report in waiting):
            self._touch_heartbeat()
        if self._looked_at - self._tidied_at > TIDY_EVERY_SECONDS:
            self._tidied_at = self._looked_at
            self._spool.delete_orphaned_markers(now - MARKER_RETENTION)

    def _touch_heartbeat(self) -> None:
        if self._looked_at - self._vouched_at > HEARTBEAT_SECONDS:
            self._vouched_at = self._looked_at
            self._vouched.parent.mkdir(parents=True, exist_ok=True)
            self._vouched.touch()

    def _tries_of(self, reference: str) -> _Tries:
        return self._tries.get(reference) or _Tries()

    def _is_due(self, report: EmergencyReport, now: datetime, delay: timedelta) -> bool:
        tries = self._tries[report.reference]
        if tries.ongoing is not None and not tries.ongoing.done():
            return False
        if not is_due(report.reported_at, report.source_count, tries.last_at, now):
            return False
        # Counted from now, not from the report: a late copy also reaches the first lifeline late.
        tries.due_at = tries.due_at or now
        return not timedelta(0) <= now - tries.due_at < delay

    def _start(self, reports: Sequence[EmergencyReport]) -> None:
        tries = [self._tries[each.reference] for each in reports]
        ongoing = self._pool.submit(self._place_call, reports, tries)
        for each in tries:
            each.ongoing = ongoing

    def _place_call(self, reports: Sequence[EmergencyReport], tries: Sequence[_Tries]) -> None:
        was_called: bool | None = False
        try:
            was_called = self._ringer.ring(reports, max(each.count for each in tries))
        except Exception:
            log.exception("ring_failed", reference=reports[0].reference)
        for each in tries:
            each.count += was_called is not None
            each.last_at = clock.now()
