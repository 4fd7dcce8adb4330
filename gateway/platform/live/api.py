"""The server-sent events endpoint for live updates."""

from __future__ import annotations

from typing import Annotated

from fastapi import Depends, Header, Query, Request
from starlette.responses import StreamingResponse

from gateway.platform.api.router import SESSION, resource
from gateway.platform.live.feed import feed
from gateway.platform.live.streams import Streams
from gateway.platform.session import Access, Caller
from gateway.platform.state import gateway_of

router = resource("events", *SESSION)
Reader = Annotated[Caller, Depends(Access("signed_in", firm_scope="cases:read"))]
Replay = Annotated[
    float | None,
    Query(
        ge=0,
        le=3600,
        description="Begin with the events of at least this many past seconds, or with `resync` if"
        " they are no longer known.",
    ),
]
LastEventId = Annotated[
    str,
    Header(
        description="The last `id` received. The stream begins with the events since then, or with"
        " `resync` if they are no longer known. Takes precedence over `replay`."
    ),
]


@router.get(
    "/events",
    response_class=StreamingResponse,
    summary="Server-sent events: `case`, `notices`, `news`, `incident`, `firm`, `version`, `end`",
    responses={200: {"content": {"text/event-stream": {}}}},
)
async def open_event_stream(
    http: Request, caller: Reader, replay: Replay = None, last_event_id: LastEventId = ""
) -> StreamingResponse:
    gateway = gateway_of(http)
    http.scope["untimed"] = True
    stream = gateway.part(Streams).open(caller)
    if last_event_id:
        gateway.part(Streams).resume(stream, last_event_id)
    elif replay is not None:
        gateway.part(Streams).replay(stream, replay)
    return StreamingResponse(
        feed(gateway, stream),
        media_type="text/event-stream",
        headers={"Cache-Control": "no-store", "X-Accel-Buffering": "no"},
    )
