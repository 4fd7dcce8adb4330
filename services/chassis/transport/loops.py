"""Background loops that run a task, sleep until due or woken, and retry after any failure."""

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
from services.chassis.wake import Drained, on_wake, seconds_held

log = logger(__name__)
MAX_PAUSE_SECONDS = 5.0
SHUTDOWN_TIMEOUT_SECONDS = 20.0


class Pool:
    """A group of loops on the same table: one idle loop polls while the others sleep until woken.

    This avoids redundant queries. When the poller starts work, another idle loop takes over
    polling.
    """

    def __init__(self) -> None:
        self._idle: list[Loop] = []
        self._poller: Loop | None = None

    def join(self, loop: Loop) -> bool:
        """Register a loop as idle, and return whether it is the poller."""
        if loop not in self._idle:
            self._idle.append(loop)
        self._poller = self._poller or loop
        return self._poller is loop

    def leave(self, loop: Loop) -> None:
        """Mark a loop as busy, passing the polling to another idle loop if necessary."""
        self._idle.remove(loop)
        if self._poller is loop:
            self._poller = next(iter(self._idle), None)
            if self._poller:
                self._poller.interrupt_sleep()


class Loop:
    """A task run every `every` seconds, or after `pace` seconds if its last run found work.

    After finding work, it also waits up to `yields` seconds for a gap of `pace` seconds in RPC
    calls.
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
        """Whether the loop is sleeping and has not been woken."""
        return self._sleeping and not self._woken

    def wake_up(self) -> None:
        """Start the next iteration immediately."""
        self._woken = True
        self.interrupt_sleep()

    def interrupt_sleep(self) -> None:
        """Interrupt the sleep because there is work or this loop has become the poller."""
        if not self._signal.ready():
            self._signal.send()

    def stop(self) -> None:
        """Request a stop after the current iteration."""
        self._stopping = True
        self.wake_up()

    def wait(self) -> None:
        """Wait, with a timeout, for the current iteration to finish."""
        if self._running:
            with Timeout(SHUTDOWN_TIMEOUT_SECONDS, False):
                self._ended.wait()

    def run(self) -> None:
        """Run until stopped; a failed iteration is logged and retried with backoff."""
        self._running = True
        try:
            self._rounds()
        finally:
            self._running = False
            self._ended.send()

    def _rounds(self) -> None:
        pause = 0.0
        while not self._stopping:
            if held := seconds_held(self.name):
                eventlet.sleep(held)
            self._woken = False
            try:
                found = self._once()
                pause = 0.0
            except Exception as problem:
                log.warning("round_failed", loop=self.name, problem=type(problem).__name__)
                found, pause = 0, min(max(0.2, pause * 2), MAX_PAUSE_SECONDS)
            has_more = found and not isinstance(found, Drained)
            rest = self._pace if has_more else max(self._every, pause)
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
        """Sleep until woken or, if this loop is the poller, until the time has elapsed."""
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
    """Run a periodic task once in a transaction; return 0 if another process holds its lock."""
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
    """Run a background worker once; the worker opens its own transactions."""
    try:
        done = spec.run()
    except Exception:
        SWEEPS.labels(spec.name, "failed").inc()
        log.exception("pump_failed", pump=spec.name)
        raise
    SWEPT.labels(spec.name).inc(done)
    return done
