"""Emergency reports at the highest rate at which each gets its own call, and their answering."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import datetime

import httpx

from deploy.local.description import Description
from services.chassis import clock
from services.notify.delivery.rules.call_limits import MAX_CALLS, RATE_WINDOW
from tests.journeys.phones import NO_CERTIFICATES, Phones
from tests.proofs.test_emergencies import ON_CALL, arrival_times, report
from tests.support.waiting import until

SECONDS_PER_CALL = RATE_WINDOW.total_seconds() / MAX_CALLS
"""Above this rate to one phone, several reports share a call, which names only the first."""


class Duty:
    """Reporters, and the people on call, who press 1 in every call."""

    utilities: tuple[str, ...] = tuple(ON_CALL)

    def __init__(self, testbed: Description, first_number: int = 0) -> None:
        self.reports: dict[str, tuple[datetime, Future[datetime]]] = {}
        """When each report was first sent and when it was accepted, by its marker."""
        self._bed, self._first_number = testbed, first_number
        self._next_at = clock.monotonic()
        self._pool = ThreadPoolExecutor(8)

    def wait_for_turn(self) -> None:
        """Wait until the next report is due."""
        threading.Event().wait(self._next_at - clock.monotonic())

    def report_if_due(self) -> None:
        """Send a report in the background, unless the last one was too recent."""
        if clock.monotonic() >= self._next_at:
            self._next_at = clock.monotonic() + SECONDS_PER_CALL / len(self.utilities) + 0.5
            number = self._first_number + len(self.reports)
            marker, utility = f"sted-{number}", self.utilities[number % len(self.utilities)]
            sending = self._pool.submit(self.send, utility, marker, number)
            self.reports[marker] = (clock.now(), sending)

    def send(self, utility: str, marker: str, number: int) -> datetime:
        """Send a report from a network of its own, and return when it was accepted."""
        return report(self._bed, utility, marker, 250 * number)

    @contextmanager
    def answering(self) -> Iterator[None]:
        """Acknowledge each call during the block, so that escalations do not use up the rate."""
        done, pressed = threading.Event(), set()

        def answer() -> None:
            while not done.wait(1):
                for phone in ON_CALL.values():
                    for message in Phones(self._bed.sandbox_url).messages(phone):
                        if message["kind"] == "call" and message["id"] not in pressed:
                            pressed.add(message["id"])
                            self._pool.submit(self._press, message["id"])

        with self._pool:
            officer = self._pool.submit(answer)
            try:
                yield
            finally:
                done.set()
            officer.result()

    def _press(self, call: str) -> None:
        with suppress(httpx.TransportError):
            address, body = f"{self._bed.sandbox_url}/api/press", {"call": call, "digit": "1"}
            httpx.post(address, json=body, timeout=20, verify=NO_CERTIFICATES)

    def seconds_to_call(self) -> dict[str, float]:
        """Wait until a call has named every report; return the time from its first attempt."""
        for _, sending in self.reports.values():
            sending.result()
        with suppress(AssertionError):
            until(lambda: self.reports.keys() <= arrival_times(self._bed, "call").keys(), within=90)
        calls = arrival_times(self._bed, "call")
        unnamed = {x: str(sent) for x, (sent, _) in self.reports.items() if x not in calls}
        assert not unnamed, f"no call named {unnamed}; the phones got:\n{self._received()}"
        return {
            marker: (min(calls[marker]) - sent).total_seconds()
            for marker, (sent, _) in self.reports.items()
        }

    def _received(self) -> str:
        phones = Phones(self._bed.sandbox_url)
        messages = (each for phone in ON_CALL.values() for each in phones.messages(phone))
        return "\n".join(f"{x['sent_at']} {x['kind']} {x['body']}" for x in messages)
