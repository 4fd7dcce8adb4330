"""A fake RPC client with replies configured by the test."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from gateway.platform.rpc import RemoteRefusal, ServiceUnavailable
from gateway.settings import Portal
from services.chassis import clock
from services.chassis.messages import Actor, Envelope, Event, Nothing, Request
from services.identity.contract.operations.api_keys import CheckApiKey
from services.identity.contract.operations.import_layouts import (
    ChosenColumns,
    GetChosenColumns,
    SetChosenColumns,
)
from services.identity.contract.operations.sessions import CheckSession
from services.identity.contract.operations.trail import RecordExport
from services.identity.contract.types.api_keys import KeyScope
from services.identity.contract.types.login import ActingChoice, CheckedSession
from tests.support import seeded
from tests.unit.gateway.page_replies import page_replies


@dataclass(frozen=True)
class Asked:
    """A recorded RPC call."""

    request: Any
    token: str
    key: str


class Bus:
    """A fake RPC client. A request without a configured reply fails as unavailable."""

    connected = True

    def __init__(self) -> None:
        self.asked: list[Asked] = []
        self._answers: dict[type, Any] = {CheckSession: self._check, CheckApiKey: self._check_key}
        self._answers |= page_replies(self._reply)
        self.answer(RecordExport, Nothing())
        self.answer(GetChosenColumns, ChosenColumns())
        self.answer(SetChosenColumns, Nothing())
        self.choices: list[ActingChoice] = []
        self._sessions: dict[str, tuple[Portal, Actor]] = {}
        self._keys: dict[str, tuple[Actor, frozenset[KeyScope]]] = {}
        self._listeners: list[Callable[[Envelope], None]] = []
        self._peer_listeners: list[Callable[[bytes], None]] = []
        self._connect_listeners: list[Callable[[], None]] = []
        self.others: list[Bus] = []
        """The clients of the other gateways, which receive this one's broadcasts at once."""

    async def start(self) -> None:
        """Do nothing: the fake has no connection."""

    async def stop(self) -> None:
        """Do nothing: the fake has no connection."""

    def events(self, on_event: Callable[[Envelope], None]) -> None:
        self._listeners.append(on_event)

    def peers(self, callback: Callable[[bytes], None]) -> None:
        self._peer_listeners.append(callback)

    def publish_to_peers(self, body: bytes) -> None:
        for other in self.others:
            for listener in other._peer_listeners:
                listener(body)

    def on_connect(self, callback: Callable[[], None]) -> None:
        self._connect_listeners.append(callback)

    def connect(self) -> None:
        """Notify the listeners as if the broker connection had been opened."""
        for listener in self._connect_listeners:
            listener()

    def answer(self, request: type, answer: Any) -> None:
        """Configure a reply, an exception, or a function of the request that returns either."""
        self._answers[request] = answer

    def open_session(self, secret: str, actor: Actor, portal: Portal = "contractor") -> None:
        self._sessions[secret] = (portal, actor)

    def make_key(self, secret: str, actor: Actor, *scopes: KeyScope) -> None:
        self._keys[secret] = (actor, frozenset(scopes))

    def end_session(self, secret: str) -> None:
        del self._sessions[secret]

    def of(self, request: type) -> list[Asked]:
        """Return the recorded calls of this request type."""
        return [requested for requested in self.asked if type(requested.request) is request]

    def deliver(self, event: Event, utility: str = "fjordby", sequence: int = 1) -> None:
        """Deliver an event to the listeners, as if a service had published it."""
        envelope = Envelope(
            id=seeded.identifier(),
            type=event.type_name(),
            source=event.publisher(),
            utility=utility,
            aggregate=event.aggregate,
            sequence=sequence,
            at=clock.now(),
            actor={},
            trace="",
            data=event.model_dump(mode="json"),
        )
        for listener in self._listeners:
            listener(envelope)

    async def call(
        self, request: Request[Any], *, token: str = "", key: str = "", trace: str = ""
    ) -> Any:
        del trace
        return self._reply(request, token, key)

    def _reply(self, request: Request[Any], token: str = "", key: str = "") -> Any:
        self.asked.append(Asked(request, token, key))
        answer = self._answers.get(type(request), ServiceUnavailable(request.served_by()))
        if callable(answer):
            answer = answer(request)
        if isinstance(answer, Exception):
            raise answer
        return answer

    def _check(self, request: CheckSession) -> Any:
        portal, actor = self._sessions.get(request.secret, ("", Actor()))
        if portal != request.portal:
            return RemoteRefusal("SessionEnded", "unauthenticated")
        now = clock.now()
        return CheckedSession(
            token=f"token of {actor.name}",
            actor=actor,
            session_id=actor.session_id,
            portal=request.portal,
            idle_until=now + timedelta(minutes=15),
            ends_at=now + timedelta(hours=8),
            choices=self.choices,
        )

    def _check_key(self, request: CheckApiKey) -> Any:
        if request.secret not in self._keys:
            return RemoteRefusal("SessionEnded", "unauthenticated")
        actor, scopes = self._keys[request.secret]
        return CheckedSession(
            token=f"token of {actor.name}",
            actor=actor,
            session_id=actor.session_id,
            portal="operator" if actor.audience == "operator" else "contractor",
            idle_until=clock.now() + timedelta(days=30),
            ends_at=clock.now() + timedelta(days=30),
            scopes=scopes,
        )
