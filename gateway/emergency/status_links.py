"""Asks notify to send reporters their status link by SMS, without delaying any report."""

from __future__ import annotations

import asyncio

from gateway.emergency.receipt import secret_of
from gateway.emergency.sources import MAX_COUNT
from gateway.platform.rpc import CallFailed, Services
from services.chassis.logging import logger
from services.notify.contract.operations.reporting import SendStatusLink
from services.notify.contract.types.emergencies import EmergencyReport

log = logger(__name__)


class StatusLinks:
    """Sends each request once, in the background. The reporter already has the page open."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._pending: set[asyncio.Task[None]] = set()

    def request(self, report: EmergencyReport) -> None:
        """Request the SMS for a report that notify has stored. Calls and floods get none."""
        if report.reporter.phone and not report.unwritten and report.source_count < MAX_COUNT:
            task = asyncio.create_task(self._send(report.reference))
            self._pending.add(task)
            task.add_done_callback(self._pending.discard)

    async def _send(self, reference: str) -> None:
        request = SendStatusLink(reference=reference, secret=secret_of(reference))
        try:
            await self._services.call(request, key=f"{reference}.link", trace=reference)
        except CallFailed as problem:
            log.warning("status_link_not_sent", reference=reference, problem=str(problem))
