"""The server-sent events endpoint for live updates."""

from __future__ import annotations

from fastapi import Request
from starlette.responses import StreamingResponse

from gateway.platform.api.router import SESSION, resource
from gateway.platform.live.feed import feed
from gateway.platform.live.streams import Streams
from gateway.platform.session import SignedIn
from gateway.platform.state import gateway_of

router = resource("events", *SESSION)


@router.get(
    "/events",
    response_class=StreamingResponse,
    summary="Server-sent events: `case`, `notices`, `news`, `incident`, `firm`, `version`, `end`",
    responses={200: {"content": {"text/event-stream": {}}}},
)
async def open_event_stream(http: Request, caller: SignedIn) -> StreamingResponse:
    gateway = gateway_of(http)
    http.scope["untimed"] = True
    stream = gateway.part(Streams).open(caller)
    return StreamingResponse(
        feed(gateway, stream),
        media_type="text/event-stream",
        headers={"Cache-Control": "no-store", "X-Accel-Buffering": "no"},
    )
