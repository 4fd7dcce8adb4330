"""Wire format (WHATWG server-sent events) and main loop of an event stream."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator
from dataclasses import replace

from gateway.platform.live.event_ids import id_at
from gateway.platform.live.stream import Stream
from gateway.platform.live.streams import Streams
from gateway.platform.live.topics import CaseAudience, Note, case_note
from gateway.platform.rpc import CallFailed, RemoteRefusal
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import Gateway
from services.cases.contract.operations.reading import GetCaseForStream
from services.chassis import clock

HEARTBEAT_SECONDS = 15.0
CHECK_SECONDS = 1.0
RETRY_MILLISECONDS = 2000


def as_text(note: Note, event_id: str = "") -> bytes:
    """Encode a live update as a server-sent event."""
    id_line = f"id: {event_id}\n" if event_id else ""
    return f"event: {note.name}\ndata: {json.dumps(note.body)}\n{id_line}\n".encode()


async def feed(gateway: Gateway, stream: Stream) -> AsyncIterator[bytes]:
    """Yield events until the browser disconnects, the session ends or the gateway shuts down.

    The session is checked before any update is sent, and when it may have changed or expired. An
    idle stream calls no service.
    """
    try:
        yield f"retry: {RETRY_MILLISECONDS}\n\n".encode()
        yield as_text(
            Note("version", {"build": gateway.settings.build_id}, "version"), stream.event_id
        )
        said_at = clock.monotonic()
        while not stream.ended:
            until_heartbeat = said_at + HEARTBEAT_SECONDS - clock.monotonic()
            await stream.wait(CHECK_SECONDS if stream.needs_check else until_heartbeat)
            if stream.needs_check and not stream.ended:
                await _renew(gateway, stream)
            if stream.ended:
                break
            await _resolve(gateway, stream)
            notes, earlier = stream.taken(), stream.event_id
            if not stream.unresolved:
                stream.event_id = id_at()
            for note in notes:
                # Only the last advances the id, so a client that is cut off gets the rest again.
                yield as_text(note, stream.event_id if note is notes[-1] else earlier)
                said_at = clock.monotonic()
            if clock.monotonic() - said_at >= HEARTBEAT_SECONDS:
                yield f": still here\nid: {stream.event_id}\n\n".encode()
                said_at = clock.monotonic()
        yield as_text(Note("end", {"why": stream.ended}, "end"))
    finally:
        gateway.part(Streams).close(stream)


async def _renew(gateway: Gateway, stream: Stream) -> None:
    """Recheck the stream's session, and end the stream if it has ended or changed firm or utility.

    The stream also ends if the identity service is unavailable; the browser reconnects
    automatically.
    """
    caller = stream.caller
    try:
        checked = await gateway.part(SessionCheck).check(
            caller.secret, caller.portal, caller.trace, passive=True
        )
    except RemoteRefusal:
        stream.end("signed_out")
        return
    except CallFailed:
        stream.end("unavailable")
        return
    actor = checked.actor
    if (actor.firm_id, actor.utility) != (caller.actor.firm_id, caller.actor.utility):
        stream.end("acting_changed")
    stream.caller = replace(caller, session=checked)


async def _resolve(gateway: Gateway, stream: Stream) -> None:
    """Push live updates for document events whose case's owner is not yet known.

    Each case is fetched with the subscriber's rights, and dropped if they may not see it. A failed
    lookup is retried next round.
    """
    while stream.unresolved:
        case_id, sequence = stream.unresolved.popitem(last=False)
        try:
            case = await stream.caller.call(GetCaseForStream(case_id=case_id))
        except RemoteRefusal:
            continue
        except CallFailed:
            stream.unresolved.setdefault(case_id, sequence)
            return
        if case.standing == "former":
            continue  # a firm that has left the case cannot see who owns it now
        active = {party.firm.firm_id for party in case.parties if party.state == "active"}
        draft = case.status == "draft"
        concern = CaseAudience(case.firm.firm_id, case.utility, draft, frozenset(active))
        gateway.part(Streams).learn(case_id, concern)
        stream.push(case_note(case_id, sequence))
