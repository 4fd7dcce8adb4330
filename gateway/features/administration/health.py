"""Cached health checks of the services, the broker, the object store and the spool."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Mapping
from typing import Any

from anyio import to_thread
from fastapi import Request

from gateway.emergency.lane import EmergencyLane
from gateway.features.administration.housekeeping import HOUSEKEEPING
from gateway.platform.rpc import CallFailed
from gateway.platform.state import Gateway
from services.chassis import clock

HEALTHY_CACHE_SECONDS, UNHEALTHY_CACHE_SECONDS = 1.0, 0.2
"""Cache lifetimes of a health result. Failures expire sooner, so recovery shows quickly."""
TIMEOUT_SECONDS = 1.5


class Health:
    """A cache of health check results, so that concurrent requests share one round of checks."""

    def __init__(self) -> None:
        self._parts: dict[str, str] = {}
        self._at = float("-inf")
        self._asking = asyncio.Lock()

    @classmethod
    def of(cls, request: Request) -> Health:
        """Return the application's health cache, creating it on first use."""
        known = getattr(request.app.state, "health", None)
        if not isinstance(known, cls):
            known = request.app.state.health = cls()
        return known

    async def parts(self, gateway: Gateway) -> dict[str, str]:
        """Return each component's state: `ok` or the name of the exception that it raised."""
        async with self._asking:
            remembered = (
                HEALTHY_CACHE_SECONDS if is_healthy(self._parts) else UNHEALTHY_CACHE_SECONDS
            )
            if clock.monotonic() - self._at > remembered:
                self._parts = await _check_all(gateway)
                self._at = clock.monotonic()
        return self._parts


def is_healthy(parts: Mapping[str, str]) -> bool:
    """Return whether every component is healthy."""
    return all(state == "ok" for state in parts.values())


async def spool_state(gateway: Gateway) -> str:
    """Return `ok` if the gateway can store an emergency report, or the name of the exception."""
    return await _state(_spool(gateway))


async def _check_all(gateway: Gateway) -> dict[str, str]:
    checks: dict[str, Awaitable[Any]] = {
        service: gateway.services.call(module.Canary()) for service, module in HOUSEKEEPING.items()
    }
    checks["broker"] = _broker(gateway)
    checks["objects"] = to_thread.run_sync(gateway.objects.ensure_reachable)
    checks["spool"] = _spool(gateway)
    states = await asyncio.gather(*(_state(check) for check in checks.values()))
    return dict(zip(checks, states, strict=True))


async def _spool(gateway: Gateway) -> None:
    await to_thread.run_sync(gateway.part(EmergencyLane).spool.ensure_writable)


async def _broker(gateway: Gateway) -> None:
    if not gateway.services.connected:
        raise ConnectionError


async def _state(check: Awaitable[Any]) -> str:
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            await check
    except (CallFailed, OSError, TimeoutError, LookupError) as problem:
        return type(problem).__name__
    except Exception as problem:  # any error from a storage client means not ready
        return type(problem).__name__
    return "ok"
