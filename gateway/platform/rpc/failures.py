"""Exceptions raised by failed RPC calls."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable
from typing import Any

from services.chassis.messages import FieldError


class CallFailed(Exception):
    """Base class of RPC failures; the gateway converts each to a problem response."""


class RemoteRefusal(CallFailed):
    """A domain error returned by a service, with its code, kind, facts and field errors."""

    def __init__(
        self,
        code: str,
        kind: str,
        facts: dict[str, Any] | None = None,
        errors: list[FieldError] | None = None,
        retry_after: int | None = None,
    ) -> None:
        super().__init__(code)
        self.code = code
        self.kind = kind
        self.facts = facts or {}
        self.errors = errors or []
        self.retry_after = retry_after


class ServiceUnavailable(CallFailed):
    """The call was not sent because the service or broker is down. Becomes 503 with Retry-After."""

    def __init__(self, service: str, retry_after: int = 2) -> None:
        super().__init__(service)
        self.service = service
        self.retry_after = retry_after


class CallTimedOut(CallFailed):
    """The call was sent but timed out. It may have succeeded; a retry with the same key is safe."""

    def __init__(self, service: str) -> None:
        super().__init__(service)
        self.service = service


class ConnectionLost(CallTimedOut):
    """The broker connection was lost while the call waited for its reply."""


async def or_none[Answer](call: Awaitable[Answer], within: float | None = None) -> Answer | None:
    """Await an optional service call; return None if it fails or takes over `within` seconds."""
    try:
        async with asyncio.timeout(within):
            return await call
    except CallFailed, TimeoutError:
        return None
