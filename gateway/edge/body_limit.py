"""How much of a body is taken in, and how slowly: counted as it streams, the rest is not read."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.edge.answers import refuse
from gateway.platform.limits.body_allowance import ALLOWED, Allowed, ensure_stated, limit_of
from gateway.platform.refusals import BodyTooSlow, MalformedRequest
from services.chassis.messages import Refusal


class _Interrupted(Exception):
    """Ends the route that was reading; the refusal is the answer."""


class BodyLimit:
    """A stated length over the limit is refused at once, an unstated one when it gets there."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Refuses BodyTooLarge (413), BodyTooSlow (408), and a NUL in the address (400)."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        allowed = scope[ALLOWED] = Allowed(limit_of(scope))
        try:
            _ensure_readable(scope)
            ensure_stated(scope, allowed.most_bytes)
        except Refusal as refusal:
            await refuse(refusal, scope, receive, send)
            return
        await self._run_counting(allowed, scope, receive, send)

    async def _run_counting(
        self, allowed: Allowed, scope: Scope, receive: Receive, send: Send
    ) -> None:
        refusal: Refusal | None = None
        started = False

        async def counting() -> Message:
            nonlocal refusal
            try:
                return await _next_piece(receive, allowed)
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
        if refusal is not None and not started:  # whatever a route made of the interruption
            await refuse(refusal, scope, receive, send)


async def _next_piece(receive: Receive, allowed: Allowed) -> Message:
    """Refuses BodyTooLarge, BodyTooSlow."""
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
