"""Loops: run a round, sleep until the next or until woken, survive every failure."""

from __future__ import annotations

import zlib
from collections.abc import Callable

import eventlet
from eventlet.event import Event as Signal
from eventlet.timeout import Timeout
from sqlalchemy import text

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.logging import logger
from services.chassis.messages import Actor
from services.chassis.metrics import SWEEPS, SWEPT
from services.chassis.transport import traffic
from services.chassis.transport.specs import PumpSpec, SweepSpec
from services.chassis.wake import on_wake

log = logger(__name__)
LONGEST_PAUSE_SECONDS = 5.0
LONGEST_GOODBYE_SECONDS = 20.0


class Pool:
    """Loops that take from the same table: one idle loop polls, the others sleep until woken.

    If all polled, each would query the database for nothing. The poller hands its task to another
    idle loop when it goes to work.
    """

    def __init__(self) -> None:
        self._idle: list[Loop] = []
        self._poller: Loop | None = None

    def join(self, loop: Loop) -> bool:
        """The loop is idle; True when it is the poller."""
        if loop not in self._idle:
            self._idle.append(loop)
        self._poller = self._poller or loop
        return self._poller is loop

    def leave(self, loop: Loop) -> None:
        """The loop goes to work."""
        self._idle.remove(loop)
        if self._poller is loop:
            self._poller = next(iter(self._idle), None)
            if self._poller:
                self._poller.interrupt_sleep()


class Loop:
    """Rounds of work; one that found something is followed by another after `pace` seconds.

    While calls keep coming it waits longer, for `pace` seconds without one: `yields` at most.
    """

    def __init__(
        self,
        name: str,
        every: float,
        work_once: Callable[[], int],
        pool: Pool | None = None,
        *,
        pace: float = 0,
        yields: float = 0,
    ) -> None:
        self.name = name
        self._pace, self._yields = pace, yields
        self._every = every
        self._once = work_once
        self._pool = pool or Pool()
        self._signal = Signal()
        self._woken = False
        self._sleeping = False
        self._stopping = False
        self._running = False
        self._ended = Signal()
        on_wake(name, self)

    @property
    def is_idle(self) -> bool:
        """Between two rounds, and not woken yet."""
        return self._sleeping and not self._woken

    def wake_up(self) -> None:
        """Start the next round now."""
        self._woken = True
        self.interrupt_sleep()

    def interrupt_sleep(self) -> None:
        """There is work, or this loop has become the poller."""
        if not self._signal.ready():
            self._signal.send()

    def stop(self) -> None:
        """End after the round that is going on."""
        self._stopping = True
        self.wake_up()

    def wait(self) -> None:
        """Wait, bounded, until the round that was going on is over."""
        if self._running:
            with Timeout(LONGEST_GOODBYE_SECONDS, False):
                self._ended.wait()

    def run(self) -> None:
        """Until stopped. A failing round is logged and tried again with growing pauses."""
        self._running = True
        try:
            self._rounds()
        finally:
            self._running = False
            self._ended.send()

    def _rounds(self) -> None:
        pause = 0.0
        while not self._stopping:
            self._woken = False
            try:
                found = self._once()
                pause = 0.0
            except Exception as problem:
                log.warning("round_failed", loop=self.name, problem=type(problem).__name__)
                found, pause = 0, min(max(0.2, pause * 2), LONGEST_PAUSE_SECONDS)
            rest = self._pace if found else max(self._every, pause)
            if rest:
                self._sleep(rest)
            else:
                eventlet.sleep(0)
            if found:
                self._yield_to_calls()

    def _yield_to_calls(self) -> None:
        end = clock.monotonic() + self._yields
        while clock.monotonic() < end and traffic.seconds_since_call() < self._pace:
            if self._woken:
                return
            self._sleep(self._pace)

    def _sleep(self, seconds: float) -> None:
        """Until woken or, as the poller, until the time is over."""
        if self._woken or self._stopping:
            return
        over = False
        while not (over or self._woken or self._stopping):
            self._signal = Signal()
            self._sleeping = True
            with Timeout(seconds if self._pool.join(self) else None, False):
                self._signal.wait()
            self._sleeping = False
            over = not self._signal.ready()
        self._pool.leave(self)


def sweep_once(spec: SweepSpec, service: str) -> int:
    """One transaction under the sweep's advisory lock; another process may hold it."""
    lock = zlib.crc32(f"sweep:{spec.name}".encode())
    with begin(Actor.system(service)) as work:
        mine = work.session.execute(text("SELECT pg_try_advisory_xact_lock(:n)"), {"n": lock})
        if not mine.scalar_one():
            return 0
        try:
            done = spec.run(work)
        except Exception:
            SWEEPS.labels(spec.name, "failed").inc()
            log.exception("sweep_failed", sweep=spec.name)
            raise
    SWEEPS.labels(spec.name, "ok").inc()
    SWEPT.labels(spec.name).inc(done)
    return done


def pump_once(spec: PumpSpec) -> int:
    """One round of a loop that opens its own transactions."""
    try:
        done = spec.run()
    except Exception:
        SWEEPS.labels(spec.name, "failed").inc()
        log.exception("pump_failed", pump=spec.name)
        raise
    SWEPT.labels(spec.name).inc(done)
    return done
