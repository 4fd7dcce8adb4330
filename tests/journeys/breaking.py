"""Helpers that stop and kill components of a running testbed."""

from __future__ import annotations

import itertools
import threading
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from random import Random

import httpx

from deploy.local.description import Description
from gateway.settings import Portal
from services.notify.delivery.rules.call_limits import RATE_WINDOW
from tests.journeys.phones import NO_CERTIFICATES
from tests.journeys.visitor import Visitor
from tests.support.waiting import until

RECOVERY_SECONDS = RATE_WINDOW.total_seconds() + 20
"""The timeout for a call, allowing for the limit of three calls per phone per minute."""
ADDRESSES = itertools.count(1)


@contextmanager
def without(system: Description, part: str) -> Iterator[None]:
    """Stop the component during the block, then restart it and wait until it is ready."""
    system.control.stop(part)
    try:
        yield
    finally:
        system.control.start(part)
        system.control.wait_ready(part)


def wait_for_recovery(system: Description) -> None:
    """Wait until every process has reconnected to the database and the broker."""

    def is_ready(port: int) -> bool:
        return httpx.get(f"http://127.0.0.1:{port}/readyz", verify=NO_CERTIFICATES).is_success

    for name, port in {**system.metrics_ports, "gateway": system.port}.items():
        if name != "sandbox":
            until(partial(is_ready, port), within=90, what=f"{name} to be ready")


@contextmanager
def dying_once(system: Description, process: str, point: str, flag: Path) -> Iterator[None]:
    """Make the process crash once at a fault point; the supervisor restarts it."""
    system.control.stop(process)
    flag.touch()
    system.control.start(process, {"FAULT_POINT": f"{point}:{flag}"})
    system.control.wait_ready(process)
    yield
    until(lambda: not flag.exists(), within=RECOVERY_SECONDS, what="its death")
    system.control.wait_ready(process)


@contextmanager
def dying(
    system: Description, parts: Sequence[str], chance: Random, *, pause: float = 0
) -> Iterator[list[str]]:
    """Kill or briefly stop random components during the block; yield the list of their names.

    `pause` is the mean number of seconds between one recovery and the next fault. Without it,
    clients that need all of `parts` make almost no progress.
    """
    done, deaths = threading.Event(), []

    def kill() -> None:
        while not done.is_set():
            part, seconds = chance.choice(parts), chance.uniform(1, 15)
            deaths.append(part)
            if chance.random() < 0.5:
                system.control.kill(part)
            else:
                system.control.stop(part)
                done.wait(seconds)
                system.control.start(part)
            system.control.wait_ready(part)
            if pause:
                done.wait(chance.uniform(0, 2 * pause))

    killer = threading.Thread(target=kill, name="killer")
    killer.start()
    try:
        yield deaths
    finally:
        done.set()
        killer.join()


def create_client(system: Description, people: ExitStack, portal: Portal = "contractor") -> Visitor:
    """Return an anonymous client with its own IP address."""
    return people.enter_context(Visitor(system, portal, address=f"127.0.55.{next(ADDRESSES)}"))
