"""Middleware that enforces size and time limits on a request body while it streams in."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.edge.error_responses import refuse
from gateway.platform.limits.body_allowance import (
    ALLOWED,
    BodyAllowance,
    check_content_length,
    limit_of,
)
from gateway.platform.refusals import BodyTooSlow, MalformedRequest
from services.chassis.messages import Refusal


class _Interrupted(Exception):
    """Aborts the route that is reading the body, so that the limit error becomes the response."""


class BodyLimit:
    """Middleware that rejects an oversized body, by its `Content-Length` or while reading it."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Respond 413 to a body that is too large, 408 if too slow, and 400 to a NUL in the URL."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        allowed = scope[ALLOWED] = BodyAllowance(limit_of(scope))
        try:
            _ensure_readable(scope)
            check_content_length(scope, allowed.most_bytes)
        except Refusal as refusal:
            await refuse(refusal, scope, receive, send)
            return
        await self._run_counting(allowed, scope, receive, send)

    async def _run_counting(
        self, allowed: BodyAllowance, scope: Scope, receive: Receive, send: Send
    ) -> None:
        refusal: Refusal | None = None
        started = False

        async def counting() -> Message:
            nonlocal refusal
            try:
                return await _next_chunk(receive, allowed)
            except Refusal as obstacle:
                refusal = obstacle
                raise _Interrupted from None

        async def sending(message: Message) -> None:
            nonlocal started
            if refusal is None or started:
                started = True
                await send(message)

        with suppress(_Interrupted):
            await self._app(scope, counting, sending)
        if refusal is not None and not started:  # overrides the route's own error response
            await refuse(refusal, scope, receive, send)


async def _next_chunk(receive: Receive, allowed: BodyAllowance) -> Message:
    """Receive and count the next body chunk. Raises BodyTooLarge, BodyTooSlow."""
    try:
        async with asyncio.timeout(allowed.seconds):
            message = await receive()
    except TimeoutError:
        raise BodyTooSlow from None
    allowed.taken += len(message.get("body", b""))
    allowed.complete = not message.get("more_body", False)
    allowed.ensure_room()
    return message


def _ensure_readable(scope: Scope) -> None:
    if "\0" in scope["path"] or b"%00" in scope.get("query_string", b""):
        raise MalformedRequest
