"""All open event streams of this gateway, fed from the services' events."""

from __future__ import annotations

from collections import OrderedDict, deque
from collections.abc import Iterable
from typing import NamedTuple

from gateway.platform.live.event_ids import age_of, id_at
from gateway.platform.live.stream import RESYNC, Stream
from gateway.platform.live.topics import (
    DOCUMENT_TYPES,
    CaseAudience,
    case_audience_of,
    case_note,
    topic_note,
)
from gateway.platform.metrics import EVENT_STREAMS
from gateway.platform.session.caller import Caller
from gateway.platform.session.check import cache_key
from services.cases.contract.events.firms_on_case import FirmChangedOnCase, PartyEnded
from services.chassis import clock
from services.chassis.messages import Envelope
from services.identity.contract.events.sessions import SessionEnded

RETAINED_SECONDS = 300.0
MAX_RETAINED = 2000
MAX_CACHED_CASES = 50_000
REPLAY_MARGIN_SECONDS = 4.0
"""Added to a replay, for the stream request's own delay. `events.js` allows that delay 3 s."""
ENDINGS = frozenset({FirmChangedOnCase.type_name(), PartyEnded.type_name()})
"""Events that remove a firm from a case. It gets one last update, so its open pages refresh."""


class Received(NamedTuple):
    """An event, its monotonic time of arrival, and who could see its case before it."""

    at: float
    envelope: Envelope
    audience_before: CaseAudience | None


class RecentEvents:
    """A bounded buffer that knows from which time it is complete."""

    def __init__(self) -> None:
        self._events: deque[Received] = deque()
        self._complete_since = clock.monotonic()

    def add(self, event: Received) -> None:
        """Append an event, and evict the oldest ones."""
        events = self._events
        events.append(event)
        while len(events) > MAX_RETAINED or events[0].at < event.at - RETAINED_SECONDS:
            self._complete_since = events.popleft().at

    def restart(self) -> None:
        """Record that events before now may have been lost."""
        self._events.clear()
        self._complete_since = clock.monotonic()

    def last(self, seconds: float) -> list[Received] | None:
        """Return the events of the last `seconds`, or None if some may be missing."""
        since = clock.monotonic() - seconds
        if since <= self._complete_since:
            return None
        return [event for event in self._events if event.at >= since]


class Streams:
    """The registry of open event streams. A session's new stream ends and replaces its old one."""

    def __init__(self) -> None:
        self._open: dict[str, Stream] = {}
        self._concerns: OrderedDict[str, CaseAudience] = OrderedDict()
        self._recent = RecentEvents()

    def open(self, caller: Caller) -> Stream:
        """Open a stream for a signed-in caller."""
        stream = Stream(caller)
        session_id = caller.actor.session_id
        older = self._open.get(session_id)
        if older is not None:
            older.end("replaced")
        else:
            EVENT_STREAMS.labels(caller.portal).inc()
        self._open[session_id] = stream
        return stream

    def replay(self, stream: Stream, seconds: float) -> None:
        """Push the updates of the last `seconds`, or `resync` if some may be missing."""
        stream.event_id = id_at(seconds)
        events = self._recent.last(seconds + REPLAY_MARGIN_SECONDS)
        if events is None:
            stream.push(RESYNC)
        for event in events or ():
            self._push([stream], event)

    def resume(self, stream: Stream, event_id: str) -> None:
        """Push the updates since a `Last-Event-ID`, or `resync` if some may be missing."""
        age = age_of(event_id)
        if age is None or age < -REPLAY_MARGIN_SECONDS:
            stream.event_id = id_at(RETAINED_SECONDS * 2)  # gives `resync` again until it is sent
            stream.push(RESYNC)
        else:
            self.replay(stream, max(age, 0))

    def close(self, stream: Stream) -> None:
        """Unregister a stream that has ended or whose browser has disconnected."""
        session_id = stream.caller.actor.session_id
        if self._open.get(session_id) is stream:
            del self._open[session_id]
            EVENT_STREAMS.labels(stream.caller.portal).dec()

    def end_all(self, why: str) -> None:
        """End every stream at shutdown; browsers reconnect to another gateway."""
        for stream in list(self._open.values()):
            stream.end(why)

    def resync(self) -> None:
        """Recover from the events that were lost while the broker was disconnected."""
        self._concerns.clear()
        self._recent.restart()
        for stream in self._open.values():
            stream.push(RESYNC)

    def learn(self, case_id: str, concern: CaseAudience) -> None:
        """Cache who may see a case, evicting the oldest entry if the cache is full."""
        self._concerns[case_id] = concern
        self._concerns.move_to_end(case_id)
        if len(self._concerns) > MAX_CACHED_CASES:
            self._concerns.popitem(last=False)

    def on_event(self, envelope: Envelope) -> None:
        """Push a service event to each open stream that it concerns."""
        if envelope.type == SessionEnded.type_name():
            ended = self._open.get(str(envelope.data.get("session_id", "")))
            if ended is not None:
                ended.end("signed_out")
            return
        if envelope.source == "identity":
            self._recheck_subjects(envelope)
        event = Received(clock.monotonic(), envelope, self._concerns.get(envelope.aggregate))
        concern = case_audience_of(envelope)
        if concern is not None:
            self.learn(envelope.aggregate, concern)
        self._recent.add(event)
        self._push(self._open.values(), event)

    def on_session_changed(self, key: str) -> None:
        """Recheck the stream of a session that a request has changed, as by switching firm."""
        for stream in self._open.values():
            if cache_key(stream.caller.secret, stream.caller.portal) == key:
                stream.recheck()

    def _recheck_subjects(self, envelope: Envelope) -> None:
        """Recheck the streams of the person, key or firm that an identity event is about."""
        for stream in self._open.values():
            if envelope.aggregate in (stream.caller.actor.user_id, stream.caller.actor.firm_id):
                stream.recheck()

    def _push(self, streams: Iterable[Stream], event: Received) -> None:
        _, envelope, before = event
        about_case = envelope.type in DOCUMENT_TYPES or case_audience_of(envelope) is not None
        for stream in streams:
            if about_case:
                self._push_case_note(stream, envelope)
                if envelope.type in ENDINGS and before and before.is_of(stream.caller.actor):
                    stream.push(case_note(envelope.aggregate, envelope.sequence))
            elif note := topic_note(envelope, stream.caller.actor):
                stream.push(note)

    def _push_case_note(self, stream: Stream, envelope: Envelope) -> None:
        actor = stream.caller.actor
        concern = self._concerns.get(envelope.aggregate)
        if concern is None:
            if actor.utility == envelope.utility:
                stream.resolve_later(envelope.aggregate, envelope.sequence)
        elif concern.is_of(actor):
            stream.push(case_note(envelope.aggregate, envelope.sequence))
