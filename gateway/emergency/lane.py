"""Intake of emergency reports. Reports are never rejected because of a rate limit."""

from __future__ import annotations

import asyncio
import contextlib
from datetime import UTC, date, datetime, timedelta
from typing import Any

from gateway.emergency.drain import Drain
from gateway.emergency.nearest import with_nearest_address
from gateway.emergency.receipt import MAX_WAIT, Receipt, check_receipt_secret, read_receipt
from gateway.emergency.replication.copies import Merged
from gateway.emergency.replication.replicator import MAX_WAIT_SECONDS, Replicator
from gateway.emergency.report import SENDING_FIELDS
from gateway.emergency.sources import MAX_COUNT, Sources, source_of
from gateway.emergency.spool import RETENTION, Spool
from gateway.platform.addresses.kartverket import Kartverket
from gateway.platform.limits.tarpit import Tarpit
from gateway.platform.metrics import EMERGENCIES
from gateway.platform.refusals import ReportNotKept
from gateway.platform.rpc import CallFailed, Services
from services.chassis import clock
from services.chassis.logging import logger
from services.chassis.messages import is_practice
from services.notify.contract.operations.reporting import FollowReport, ReportEmergency
from services.notify.contract.operations.taking import AcknowledgeIncident
from services.notify.contract.references import reference_for
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.incidents import IncidentRow

log = logger(__name__)
MAX_REFERENCE_ATTEMPTS = 20
LONGEST_RETRY = timedelta(hours=23)
"""Notify takes a report for another emergency if its reference is a day old."""


class EmergencyLane:
    """The entry point for emergency reports. It owns the spool, its replication and forwarding."""

    def __init__(
        self,
        spool: Spool,
        services: Services,
        late: Tarpit,
        addresses: Kartverket,
        peers: Replicator,
    ) -> None:
        self.spool = spool
        self.drain = Drain(spool, services)
        self.peers = peers
        peers.on_merged = self._on_merged
        self._services = services
        self._sources = Sources()
        self._late = late
        self._addresses = addresses
        self._draining: asyncio.Task[None] | None = None

    async def start(self) -> None:
        """Start replicating and forwarding, including reports left by an earlier process."""
        await self.peers.start()
        self._draining = asyncio.create_task(self.drain.run())

    async def stop(self) -> None:
        """Stop replicating and forwarding. Reports not yet forwarded remain in the spool."""
        if self._draining:
            self._draining.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._draining
        await self.peers.stop()

    def _on_merged(self, merged: Merged) -> None:
        if merged.is_new:
            self._sources.count_replicated(merged.report.source, merged.report.reported_at)
        if merged.needs_forwarding:
            self.drain.add_replicated(merged.report)

    async def report(self, reference: str) -> EmergencyReport | None:
        """Return a report from this spool or a peer's. `reference` must be well-formed."""
        await self.peers.fetch(reference)
        return self.spool.report(reference)

    async def take_in(self, facts: dict[str, Any], key: str, network: str) -> EmergencyReport:
        """Write a report durably to the spool and return it. Raises ReportNotKept if the write
        fails. With several gateways, it also waits briefly for one peer to store a copy.

        The same key and content return the same report for `RETENTION`, and then a new one with its
        own reference. The same key with other content creates a new report, so a key conflict never
        rejects an emergency. The client's network is stored only as a hash. A client that floods
        gets a delayed response, but the alarm is not delayed.

        Practice reports go directly to notify, so the lifeline, which calls real phones, never sees
        them. That path raises CallFailed.
        """
        if is_practice(facts["utility"]):
            return await self._practise(facts, key)
        source = source_of(network)
        count = self._sources.count(source)
        sent = {"source": source, "source_count": count}
        if count < MAX_COUNT:  # do not pass a flood on to the address register
            facts = await with_nearest_address(self._addresses, facts)
        day = await self._first_sent_on(facts, key) if count < MAX_COUNT else _today()
        try:
            report = await asyncio.to_thread(self._find_or_store, {**facts, **sent}, key, day)
        except OSError:
            log.exception("report_not_stored")
            raise ReportNotKept from None
        EMERGENCIES.inc()
        self.drain.add(report)
        await self.peers.replicate([report.reference])
        if report.source_count >= MAX_COUNT:
            await self._late.delay(network)
        return report

    async def _practise(self, facts: dict[str, Any], key: str) -> EmergencyReport:
        reference = reference_for(key)
        report = EmergencyReport(reference=reference, reported_at=clock.now(), **facts)
        request = ReportEmergency(report=report)
        incident = await self._services.call(request, key=reference, trace=reference)
        return report.model_copy(update={"reference": incident.reference})

    async def receipt(self, reference: str, secret: str) -> Receipt:
        """Return a report's progress, given its receipt secret. Raises PageNotFound."""
        check_receipt_secret(reference, secret)
        await self.peers.fetch(reference)
        return await read_receipt(self.spool, self._services, reference, secret)

    async def take_call(
        self, facts: dict[str, Any], call_id: str, caller: str, answered_by: str = ""
    ) -> EmergencyReport:
        """Spool a report for a call to the duty centre, or return the call's existing report.

        If the call was answered, the acknowledgement is written before the report is forwarded.
        Raises OSError.
        """
        kept = await self.report(reference_for(call_id))
        if kept is not None and kept.utility == facts["utility"]:
            return kept
        source = source_of(caller)
        sent = {"source": source, "source_count": self._sources.count(source)}
        report = await asyncio.to_thread(self._store, {**facts, **sent}, call_id)
        EMERGENCIES.inc()
        if answered_by:
            taken = {"at": clock.now().isoformat(), "phone": answered_by}
            await asyncio.to_thread(self.spool.mark, report.reference, "acked", **taken)
        self.drain.add(report)
        await self.peers.replicate([report.reference])
        return report

    async def spool_recording(self, reference: str, recording: str) -> None:
        """Spool the URL of a caller's voice recording for the notify service. Raises OSError.

        If the report may be on an unreachable peer, the recording is stored until the two meet.
        """
        report = await self.report(reference)
        if report is None and not (self.peers.is_enabled and reference.startswith("A-")):
            log.error("recording_without_report", reference=reference)
            return
        await asyncio.to_thread(self.spool.add_recording, reference, recording)
        if report is not None:
            self.drain.add(report)
        await self.peers.replicate([reference], rescan=True)

    async def acknowledge(self, reference: str, phone: str, at: datetime) -> IncidentRow | None:
        """Record that the person on call pressed 1. It is spooled first, in case notify is down.

        Returns notify's view of the incident, which shows if another person was first, or None if
        notify is unavailable or lacks the report.

        Notify is called directly for an incident that is not in the spool, and for a takeover,
        which only it can authorise. Raises CallFailed or OSError if nothing was recorded.
        """
        if await self.report(reference) is None or self.spool.marked(reference, "told") is not None:
            return await self._send_acknowledgement(reference, phone, at)
        facts = {"at": at.isoformat(), "phone": phone}
        await asyncio.to_thread(self.spool.mark_all, [reference], "acked", **facts)
        self.drain.scan_soon()
        await self.peers.replicate([reference])
        if self.spool.marked(reference, "handed") is None:
            return None
        with contextlib.suppress(CallFailed, TimeoutError):
            async with asyncio.timeout(MAX_WAIT):
                return await self._send_acknowledgement(reference, phone, at)
        return None

    async def _send_acknowledgement(self, reference: str, phone: str, at: datetime) -> IncidentRow:
        taken = AcknowledgeIncident(reference=reference, phone=phone, at=at)
        key = f"{reference}.{phone}.{at.timestamp()}"
        return await self._services.call(taken, key=key, trace=reference)

    async def _first_sent_on(self, facts: dict[str, Any], key: str) -> date:
        """Return today, or yesterday if another gateway forwarded this report before midnight.

        That gateway may have failed before it sent its copy. Only the day's first hour is checked,
        because asking notify can delay a new report.
        """
        now = clock.now().astimezone(UTC)
        if self.peers.is_enabled and now.hour == 0:
            yesterday = now.date() - timedelta(days=1)
            reference = reference_for(f"{_undated_key(facts, key)}\0{yesterday}")
            with contextlib.suppress(CallFailed, TimeoutError):
                async with asyncio.timeout(MAX_WAIT_SECONDS):
                    request = FollowReport(reference=reference)
                    known = await self._services.call(request, trace=reference)
                if known.utility == facts["utility"] and now - known.reported_at < LONGEST_RETRY:
                    return yesterday
        return now.date()

    def _find_or_store(self, facts: dict[str, Any], key: str, day: date) -> EmergencyReport:
        """Return the spooled report that a request repeats, or store it as sent on `day`.

        Notify retains a reference longer than the spool does, and would store a late report under
        another one. So a reference depends on the content and the day as well as on the key.
        """
        undated = _undated_key(facts, key)  # release 0.6 spooled reports under this
        days = (_today() - timedelta(days=ago) for ago in range(RETENTION.days + 2))
        for each in (*(f"{undated}\0{earlier}" for earlier in days), undated):
            kept = self.spool.report(reference_for(each))
            if kept and _undated_key(kept.model_dump(), key) == undated:
                return kept
        return self._store(facts, f"{undated}\0{day}")

    def _store(self, facts: dict[str, Any], key: str) -> EmergencyReport:
        reference = reference_for(key)
        for attempt in range(MAX_REFERENCE_ATTEMPTS):
            report = EmergencyReport(reference=reference, reported_at=clock.now(), **facts)
            try:
                self.spool.keep(report)
            except FileExistsError:
                kept = self.spool.report(reference)
                if kept and _content(kept) == _content(report):
                    return kept
                reference = reference_for(f"{key}\0{attempt}")  # a retry derives the same one
            else:
                self.spool.note_trace(reference)
                return report
        raise OSError("no free reference")


def _today() -> date:
    return clock.now().astimezone(UTC).date()


def _undated_key(facts: dict[str, Any], key: str) -> str:
    """Return what a request and its retry have in common: the key and the content."""
    own = {"reference": reference_for(key), "reported_at": clock.now()}
    return f"{key}\0{_content(EmergencyReport(**facts | own))}"


def _content(report: EmergencyReport) -> str:
    """Serialise a report without timestamps, source, language and the looked-up address."""
    ignored: dict[str, Any] = {**dict.fromkeys(SENDING_FIELDS, True), "place": {"near"}}
    return report.model_dump_json(exclude=ignored)
