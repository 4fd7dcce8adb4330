"""A service's vocabulary: `expose`, `listen`, `sweep`, `pump`, `at_start`."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any, TypeVar

from nameko.exceptions import ContainerBeingKilled
from nameko.extensions import Entrypoint
from pydantic import BaseModel

from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.chassis.messages import Event, Request
from services.chassis.transport.calls import Call, CallConsumer
from services.chassis.transport.event_consumer import EventConsumer, ExpressConsumer
from services.chassis.transport.event_handler import EventHandler
from services.chassis.transport.loops import Loop, Pool, pump_once, sweep_once
from services.chassis.transport.specs import (
    ListenerSpec,
    OpenTo,
    PumpSpec,
    StartSpec,
    SweepSpec,
    first_argument,
    operation_spec,
)

log = logger(__name__)
AnyEvent = TypeVar("AnyEvent", bound=Event)


class OperationEntrypoint(Entrypoint):
    """One RPC method; the consumer it shares has already checked the message's form."""

    consumer = CallConsumer()

    def setup(self) -> None:
        """Take part in the service's one call queue."""
        self.consumer.register_provider(self)

    def stop(self) -> None:
        """Finish what has started, take nothing new."""
        self.consumer.unregister_provider(self)

    def handle_call(self, call: Call, message: Any) -> None:
        """Work on it as soon as a worker is free."""

        def answer(_worker: Any, result: Any, exc_info: Any) -> tuple[Any, Any]:
            self.consumer.answer(call, message, result)
            return result, exc_info

        try:
            self.container.spawn_worker(self, (call,), {}, handle_result=answer)
        except ContainerBeingKilled:
            self.consumer.give_back(message)


class ListenEntrypoint(Entrypoint):
    """One reaction; all of a service share its queues and its handler."""

    handler = EventHandler()
    consumer = EventConsumer()
    express = ExpressConsumer()

    def __init__(self, spec: ListenerSpec, **kwargs: Any) -> None:
        self.spec = spec
        super().__init__(**kwargs)

    def setup(self) -> None:
        """Hear this type of event."""
        self.handler.add(self.spec)
        (self.express if self.spec.ahead else self.consumer).need()

    def stop(self) -> None:
        """Stop hearing; what has not been handled stays with the broker or in the table."""
        self.consumer.finish()
        self.express.finish()


class LoopEntrypoint(Entrypoint):
    """A sweep or a pump."""

    def __init__(self, spec: SweepSpec | PumpSpec, **kwargs: Any) -> None:
        self.spec = spec
        super().__init__(**kwargs)

    def setup(self) -> None:
        """Choose what one round is."""
        spec = self.spec
        service = self.container.service_name
        if isinstance(spec, SweepSpec):
            once = partial(sweep_once, spec, service)
            self.loops = [Loop(spec.name, spec.every, once, pace=spec.pace, yields=spec.yields)]
        else:
            pool = Pool()
            self.loops = [
                Loop(spec.name, spec.every, lambda: pump_once(spec), pool)
                for _ in range(spec.at_once)
            ]

    def start(self) -> None:
        """Begin the rounds."""
        for loop in self.loops:
            self.container.spawn_managed_thread(loop.run, identifier=self.spec.name)

    def stop(self) -> None:
        """End after the rounds that are going on."""
        for loop in self.loops:
            loop.stop()
        for loop in self.loops:
            loop.wait()


def expose(
    operation: Callable[[Any, Work], BaseModel],
    request: type[Request[Any]] | None = None,
    *,
    open_to: OpenTo | tuple[OpenTo, ...],
) -> Any:
    """An operation as an RPC method. There is no default for whom it is open to.

    It answers the request its first argument names, or the given one that is of that type.
    """
    spec = operation_spec(operation, request or first_argument(operation), open_to)

    def method(service: Any, call: Call) -> str:
        reply: str = service.unit_of_work.serve(spec, call)
        return reply

    method.__name__ = spec.name
    method.spec = spec  # type: ignore[attr-defined]  # nameko entrypoints are functions; the spec rides on them
    return OperationEntrypoint.decorator()(method)


def listen(
    reaction: Callable[[AnyEvent, Work], None], *events: type[AnyEvent], ahead: bool = False
) -> Any:
    """A reaction to the event its first argument names, or to each of several that are of its type.

    It is handled `ahead` of others when many wait.
    """
    specs = tuple(
        ListenerSpec(reaction, event, ahead) for event in events or (first_argument(reaction),)
    )

    def method(_service: Any) -> None:
        """Never called as a method: handling runs from the inbox."""

    method.__name__ = reaction.__name__
    method.spec = specs  # type: ignore[attr-defined]  # as above
    for spec in specs:
        ListenEntrypoint.decorator(spec)(method)
    return method


def at_start(run: Callable[[Work], int]) -> Any:
    """Run once in a transaction before the process takes calls; when it fails, none are taken."""

    def method(_service: Any) -> None:
        """Never called as a method: the process runs it before it starts."""

    method.spec = StartSpec(run)  # type: ignore[attr-defined]  # as above
    return method


def sweep(run: Callable[[Work], int], *, every: float, pace: float = 0, yields: float = 0) -> Any:
    """Run in a transaction every so many seconds, in one process at a time; returns items done.

    After a round that did something the next follows at once, or after `pace` seconds where that
    leaves the machine to those who wait; while calls keep coming, up to `yields` seconds later.
    `wake(<its name>, 1)` starts a round now.
    """
    return _loop(SweepSpec(run, every, pace, yields))


def pump(run: Callable[[], int], *, every: float, at_once: int = 1) -> Any:
    """Run every so many seconds and when woken; opens its own transactions; returns items done."""
    return _loop(PumpSpec(run, every, at_once))


def _loop(spec: SweepSpec | PumpSpec) -> Any:
    def method(_service: Any) -> None:
        """Never called as a method: the loop runs it."""

    method.__name__ = spec.name
    method.spec = spec  # type: ignore[attr-defined]  # as above
    return LoopEntrypoint.decorator(spec)(method)
