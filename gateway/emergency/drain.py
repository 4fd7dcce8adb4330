"""The background task that forwards spooled emergency reports to the notify service."""

from __future__ import annotations

import asyncio
import contextlib
import hashlib
from datetime import UTC, datetime, timedelta

from gateway.emergency.forwarding_queue import ForwardingQueue
from gateway.emergency.sources import MAX_COUNT
from gateway.emergency.spool import RETENTION, Spool, instant_of
from gateway.emergency.status_links import StatusLinks
from gateway.platform.metrics import SPOOL_OLDEST_SECONDS, SPOOL_WAITING
from gateway.platform.rpc import CallFailed, RemoteRefusal, Services
from services.chassis import clock, tracing
from services.chassis.logging import logger
from services.chassis.messages import KeyReused
from services.notify.contract.operations.reporting import KeepRecording, ReportEmergency
from services.notify.contract.operations.taking import AcknowledgeIncident
from services.notify.contract.types.emergencies import EmergencyReport

log = logger(__name__)
EVERY_SECONDS = 1.0
_LONG_AGO = datetime(1970, 1, 1, tzinfo=UTC)
MAX_CONCURRENT = 8
"""Maximum reports forwarded to notify concurrently."""
MAX_PER_ROUND = 400
SCAN_INTERVAL = timedelta(seconds=10)
"""Interval between scans of the spool folder for reports left by another process."""
PURGE_INTERVAL = timedelta(hours=1)
TAKEOVER_SECONDS = 1.5
"""How long a peer has to forward a report before this gateway forwards its copy."""


class Drain:
    """The worker that forwards spooled reports to notify, a few at a time, fairly across
    sources.
    """

    def __init__(self, spool: Spool, services: Services) -> None:
        self._spool = spool
        self._services = services
        self._waiting = ForwardingQueue()
        self._status_links = StatusLinks(services)
        self._wake = asyncio.Event()
        self._in_round = asyncio.Lock()
        self._scanned_at = self._purged_at = _LONG_AGO
        self._late: set[str] = set()
        """References of reports whose first forwarding failure has been logged."""

    def add(self, report: EmergencyReport) -> None:
        """Queue a report, or an update to it, for forwarding."""
        self._waiting.add(report.reference, report.source_count, report.reported_at)
        self._wake.set()

    def add_replicated(self, report: EmergencyReport) -> None:
        """Queue a peer's report after a delay, in case the peer fails to forward it."""
        asyncio.get_running_loop().call_later(TAKEOVER_SECONDS, self.add, report)

    def scan_soon(self) -> None:
        """Rescan the spool folder in the next round, after several reports have changed."""
        self._scanned_at = _LONG_AGO
        self._wake.set()

    @property
    def oldest(self) -> datetime | None:
        """The time of the oldest report that is still waiting to be forwarded."""
        return self._waiting.oldest

    async def run(self) -> None:
        """Forward reports until cancelled."""
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(EVERY_SECONDS):
                    await self._wake.wait()
            self._wake.clear()
            try:
                await self.round()
            except Exception:
                log.exception("spool_round_failed")

    async def round(self) -> None:
        """Forward a batch of waiting reports, after any round that is in progress.

        Stop early if notify is down; they retain their order.
        """
        async with self._in_round:
            await self._round()

    async def _round(self) -> None:
        await self._scan()
        failed: list[str] = []
        await asyncio.gather(*(self._forward_batch(failed) for _ in range(MAX_CONCURRENT)))
        for reference in failed:
            self._waiting.failed(reference)
        if not failed and self._waiting.has_next:
            self._wake.set()
        SPOOL_WAITING.set(len(self._waiting))
        oldest = self.oldest
        SPOOL_OLDEST_SECONDS.set((clock.now() - oldest).total_seconds() if oldest else 0)

    async def _scan(self) -> None:
        """Periodically queue unknown reports from the spool folder and purge old settled ones."""
        now = clock.now()
        if abs(now - self._scanned_at) >= SCAN_INTERVAL:
            self._scanned_at = now
            self._waiting.retry_deferred()
            for reference, report in await asyncio.to_thread(self._unknown):
                if report is None:  # unreadable: queue it last
                    self._waiting.add(reference, MAX_COUNT, now)
                else:
                    self.add(report)
        if abs(now - self._purged_at) >= PURGE_INTERVAL:
            self._purged_at = now
            await asyncio.to_thread(self._spool.purge_settled, now - RETENTION)

    def _unknown(self) -> list[tuple[str, EmergencyReport | None]]:
        found = [each for each in self._spool.unsettled() if each not in self._waiting]
        return [(reference, self._spool.report(reference)) for reference in found]

    async def _forward_batch(self, failed: list[str]) -> None:
        for _ in range(MAX_PER_ROUND // MAX_CONCURRENT):
            reference = self._waiting.next() if len(failed) < MAX_CONCURRENT else None
            if reference is None:
                return
            try:
                with tracing.spool_forward(reference, self._spool.traceparent(reference)):
                    is_done = await self._forward(reference)
            except Exception:
                log.exception("report_forwarding_failed", reference=reference)
                is_done = False
            if is_done:
                self._waiting.done(reference)
            else:
                failed.append(reference)

    async def _forward(self, reference: str) -> bool:
        """Forward a report with its acknowledgement and recordings. Return True on success."""
        report = self._spool.report(reference)
        if report is None:
            if reference not in self._late:
                log.error("spooled_report_unreadable", reference=reference)
            self._late.add(reference)
            return False
        try:
            if self._spool.marked(reference, "handed") is None:
                await self._report(report)
            while not self._spool.is_settled(reference):
                await self._forward_acknowledgement(reference)
            if report.unwritten:  # only calls have recordings, and listing the folder is slow
                await self._forward_recordings(reference)
        except CallFailed as problem:
            if reference not in self._late:
                log.warning("report_forwarding_delayed", reference=reference, problem=str(problem))
            self._late.add(reference)
            return False
        self._late.discard(reference)
        return True

    async def _report(self, report: EmergencyReport) -> None:
        reference = report.reference
        rung_at = instant_of(self._spool.marked(reference, "rung"))
        taken = self._spool.marked(reference, "acked") is not None
        await self._send(
            ReportEmergency(report=report, paged_by_lifeline=rung_at, taken=taken),
            key=reference + ".rung" * bool(rung_at) + ".taken" * taken,
            reference=reference,
        )
        await asyncio.to_thread(self._spool.mark, reference, "handed", at=clock.now().isoformat())
        log.info("report_forwarded", reference=reference)
        self._status_links.request(report)

    async def _forward_recordings(self, reference: str) -> None:
        for name, url in (await asyncio.to_thread(self._spool.recordings, reference)).items():
            # The idempotency key uses the URL: an earlier release may have reused the file name.
            key = f"{reference}.recorded.{hashlib.sha256(url.encode()).hexdigest()[:16]}"
            request = KeepRecording(reference=reference, recording=url)
            await self._services.call(request, key=key, trace=reference)
            await asyncio.to_thread(self._spool.remove_recording, name)

    async def _forward_acknowledgement(self, reference: str) -> None:
        acked = self._spool.marked(reference, "acked") or {}
        await self._send(
            AcknowledgeIncident(
                reference=reference, phone=str(acked.get("phone", "")), at=instant_of(acked)
            ),
            key=f"{reference}.acked",
            reference=reference,
        )
        await asyncio.to_thread(self._spool.mark, reference, "told")

    async def _send(
        self, request: ReportEmergency | AcknowledgeIncident, *, key: str, reference: str
    ) -> None:
        """Call notify. Raises CallFailed.

        `KeyReused` means that another gateway has delivered its own copy, whose times may differ.
        """
        try:
            await self._services.call(request, key=key, trace=reference)
        except RemoteRefusal as refusal:
            if refusal.code != KeyReused.__name__:
                raise
