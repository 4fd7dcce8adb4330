"""Taking in a report, whoever sends it and however many: it is never refused for being one more."""

from __future__ import annotations

import asyncio
import contextlib
from datetime import datetime
from typing import Any

from gateway.emergency.drain import Drain
from gateway.emergency.nearest import with_nearest_address
from gateway.emergency.receipt import LONGEST_WAIT, Receipt, read_receipt
from gateway.emergency.sources import MOST_COUNTED, Sources, source_of
from gateway.emergency.spool import Spool
from gateway.platform.addresses.kartverket import Kartverket
from gateway.platform.limits.late_answers import LateAnswers
from gateway.platform.metrics import EMERGENCIES
from gateway.platform.refusals import ReportNotKept
from gateway.platform.rpc import CallFailed, Services
from services.chassis import clock
from services.chassis.logging import logger
from services.chassis.messages import is_practice
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.taking import AcknowledgeIncident
from services.notify.contract.references import new_reference, reference_for
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.incidents import IncidentRow

log = logger(__name__)
TRIES_FOR_A_NAME = 20


class EmergencyLane:
    """Owns the spool and the task that empties it towards notify."""

    def __init__(
        self, spool: Spool, services: Services, late: LateAnswers, addresses: Kartverket
    ) -> None:
        self.spool = spool
        self.drain = Drain(spool, services)
        self._services = services
        self._sources = Sources()
        self._late = late
        self._addresses = addresses
        self._draining: asyncio.Task[None] | None = None

    async def start(self) -> None:
        """Begin handing on what an earlier process left."""
        self._draining = asyncio.create_task(self.drain.run())

    async def stop(self) -> None:
        """What is not handed on stays in the spool."""
        if self._draining:
            self._draining.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._draining

    async def take_in(self, facts: dict[str, Any], key: str, network: str) -> EmergencyReport:
        """On disk when this returns. Refuses ReportNotKept when nothing can be kept.

        The same key and report give the same reference. The same key with another report is a
        new report: an emergency is never refused for a key. Of the caller's network only
        a hash is kept. Whoever sends report after report waits for the answer, not for the call.

        What is reported in a practice goes to notify alone: the lifeline, which rings real phones,
        never sees it. Raises CallFailed.
        """
        if is_practice(facts["utility"]):
            return await self._practise(facts, key)
        source = source_of(network)
        count = self._sources.count(source)
        sent = {"source": source, "source_count": count}
        if count < MOST_COUNTED:  # a flood is not passed on to the address register
            facts = await with_nearest_address(self._addresses, facts)
        try:
            report = await asyncio.to_thread(self._keep, {**facts, **sent}, key)
        except OSError:
            log.exception("report_not_kept")
            raise ReportNotKept from None
        EMERGENCIES.inc()
        self.drain.add(report)
        if report.source_count >= MOST_COUNTED:
            await self._late.delay(network)
        return report

    async def _practise(self, facts: dict[str, Any], key: str) -> EmergencyReport:
        reference = reference_for(key)
        report = EmergencyReport(reference=reference, reported_at=clock.now(), **facts)
        await self._services.call(ReportEmergency(report=report), key=reference, trace=reference)
        return report

    async def receipt(self, reference: str, secret: str) -> Receipt:
        """How far a report has come, for whoever has its secret. Refuses PageNotFound."""
        return await read_receipt(self.spool, self._services, reference, secret)

    async def take_call(
        self, facts: dict[str, Any], call_id: str, caller: str, answered_by: str = ""
    ) -> EmergencyReport:
        """Somebody rang the duty centre: one report a call, whatever is told of it afterwards.

        Whoever answered has it, which stands on disk before notify hears of it. Raises OSError.
        """
        kept = await asyncio.to_thread(self.spool.report, reference_for(call_id))
        if kept is not None and kept.utility == facts["utility"]:
            return kept
        source = source_of(caller)
        sent = {"source": source, "source_count": self._sources.count(source)}
        report = await asyncio.to_thread(self._keep, {**facts, **sent}, call_id)
        EMERGENCIES.inc()
        if answered_by:
            taken = {"at": clock.now().isoformat(), "phone": answered_by}
            await asyncio.to_thread(self.spool.mark, report.reference, "acked", **taken)
        self.drain.add(report)
        return report

    async def keep_recording(self, reference: str, recording: str) -> None:
        """Spool the URL of a caller's recording for notify. Raises OSError."""
        report = await asyncio.to_thread(self.spool.report, reference)
        if report is None:
            log.error("recording_without_report", reference=reference)
            return
        await asyncio.to_thread(self.spool.add_recording, reference, recording)
        self.drain.add(report)

    async def acknowledge(self, reference: str, phone: str, at: datetime) -> IncidentRow | None:
        """The person on call pressed 1; kept here first, so it counts with notify away.

        Returns who has it as notify knows, for another may have been first; None with it away.

        It counts for every report the lifeline's call told of; of its own calls notify knows.
        What came another way than over this gateway (a firm's urgent order) only notify has, and it
        alone knows who may take over what somebody has taken: it is told at once. Raises CallFailed
        and OSError when it was not taken.
        """
        if self.spool.report(reference) is None or self.spool.marked(reference, "told") is not None:
            return await self._tell_taken(reference, phone, at)
        told = await asyncio.to_thread(self.spool.reports_of_same_call, reference)
        facts = {"at": at.isoformat(), "phone": phone}
        await asyncio.to_thread(self.spool.mark_all, told, "acked", **facts)
        self.drain.look_soon()
        if self.spool.marked(reference, "handed") is None:
            return None
        with contextlib.suppress(CallFailed, TimeoutError):
            async with asyncio.timeout(LONGEST_WAIT):
                return await self._tell_taken(reference, phone, at)
        return None

    async def _tell_taken(self, reference: str, phone: str, at: datetime) -> IncidentRow:
        taken = AcknowledgeIncident(reference=reference, phone=phone, at=at)
        key = f"{reference}.{phone}.{at.timestamp()}"
        return await self._services.call(taken, key=key, trace=reference)

    def _keep(self, facts: dict[str, Any], key: str) -> EmergencyReport:
        reference = reference_for(key)
        for _ in range(TRIES_FOR_A_NAME):
            report = EmergencyReport(reference=reference, reported_at=clock.now(), **facts)
            try:
                self.spool.keep(report)
            except FileExistsError:
                kept = self.spool.report(reference)
                if kept and _says_the_same(kept, report):
                    return kept
                reference = new_reference()
            else:
                return report
        raise OSError("no free reference")


def _says_the_same(one: EmergencyReport, other: EmergencyReport) -> bool:
    """Apart from when, from where and in which language it was sent, and what was looked up."""
    sending = ("reported_at", "written_at", "source", "source_count", "language")
    ignored: dict[str, Any] = {**dict.fromkeys(sending, True), "place": {"near"}}
    return one.model_dump(exclude=ignored) == other.model_dump(exclude=ignored)
