"""The entrypoints used in a service class: `expose`, `listen`, `sweep`, `pump`, `at_start`."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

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
    OperationSpec,
    PumpSpec,
    StartSpec,
    StepUpCheck,
    SweepSpec,
    ensure_recent_factor,
    first_argument,
    operations_of,
)

log = logger(__name__)


class OperationEntrypoint(Entrypoint):
    """The entrypoint of one RPC method; the shared consumer has already validated the message."""

    consumer = CallConsumer()

    def setup(self) -> None:
        """Register with the service's shared RPC consumer."""
        self.consumer.register_provider(self)

    def stop(self) -> None:
        """Stop accepting calls; those in progress are finished."""
        self.consumer.unregister_provider(self)

    def handle_call(self, call: Call, message: Any) -> None:
        """Run the call as soon as a worker is free, and send its reply."""

        def answer(_worker: Any, result: Any, exc_info: Any) -> tuple[Any, Any]:
            self.consumer.answer(call, message, result)
            return result, exc_info

        try:
            self.container.spawn_worker(self, (call,), {}, handle_result=answer)
        except ContainerBeingKilled:
            self.consumer.requeue(message)


class ListenEntrypoint(Entrypoint):
    """The entrypoint of one event subscription; a service's subscriptions share their consumers."""

    handler = EventHandler()
    consumer = EventConsumer()
    express = ExpressConsumer()

    def __init__(self, spec: ListenerSpec, **kwargs: Any) -> None:
        self.spec = spec
        super().__init__(**kwargs)

    def setup(self) -> None:
        """Register the event handler and enable the consumer of its queue."""
        self.handler.add(self.spec)
        (self.express if self.spec.ahead else self.consumer).need()

    def stop(self) -> None:
        """Stop consuming; unhandled events remain in the broker or the inbox table."""
        self.consumer.finish()
        self.express.finish()


class LoopEntrypoint(Entrypoint):
    """The entrypoint of a periodic task (sweep) or a background worker loop (pump)."""

    def __init__(self, spec: SweepSpec | PumpSpec, **kwargs: Any) -> None:
        self.spec = spec
        super().__init__(**kwargs)

    def setup(self) -> None:
        """Create one loop for a periodic task, or `at_once` loops for a worker."""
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
        """Start each loop in a managed thread."""
        for loop in self.loops:
            self.container.spawn_managed_thread(loop.run, identifier=self.spec.name)

    def stop(self) -> None:
        """Stop the loops and wait for their current iterations to finish."""
        for loop in self.loops:
            loop.stop()
        for loop in self.loops:
            loop.wait()


def expose_features[Service: type](
    *features: str, check_step_up: StepUpCheck = ensure_recent_factor
) -> Callable[[Service], Service]:
    """Decorate a service class to expose the operations of the named feature packages."""

    def decorate(service: Service) -> Service:
        package = service.__module__.rpartition(".")[0]
        for feature in features:
            for operation in operations_of(f"{package}.{feature}"):
                if hasattr(service, operation.__name__):
                    raise TypeError(f"{operation.__name__} is exposed twice")
                setattr(service, operation.__name__, expose(operation, check_step_up=check_step_up))
        return service

    return decorate


def expose(
    operation: Callable[[Any, Work], BaseModel],
    request: type[Request[Any]] | None = None,
    *,
    check_step_up: StepUpCheck = ensure_recent_factor,
) -> Any:
    """Expose one operation as an RPC method.

    The request type is the annotation of the operation's first argument, or its subclass `request`.
    """
    spec = OperationSpec(operation, request or first_argument(operation), check_step_up)

    def method(service: Any, call: Call) -> str:
        reply: str = service.unit_of_work.serve(spec, call)
        return reply

    method.__name__ = spec.name
    method.spec = spec  # type: ignore[attr-defined] # nameko entrypoints are plain functions
    return OperationEntrypoint.decorator()(method)


def listen[AnyEvent: Event](
    reaction: Callable[[AnyEvent, Work], None], *events: type[AnyEvent], ahead: bool = False
) -> Any:
    """Subscribe a handler to the event type of its first argument, or to the given subtypes.

    With `ahead`, the events use the express queue and bypass any backlog.
    """
    specs = tuple(
        ListenerSpec(reaction, event, ahead) for event in events or (first_argument(reaction),)
    )

    def method(_service: Any) -> None:
        """Placeholder for nameko; `EventHandler` calls the handler directly."""

    method.__name__ = reaction.__name__
    method.spec = specs  # type: ignore[attr-defined] # set on a plain function
    for spec in specs:
        ListenEntrypoint.decorator(spec)(method)
    return method


def at_start(run: Callable[[Work], int]) -> Any:
    """Run a task once, in a transaction, before accepting calls; a failure aborts start-up."""

    def method(_service: Any) -> None:
        """Placeholder that carries the spec; the runner calls the task before start-up."""

    method.spec = StartSpec(run)  # type: ignore[attr-defined] # set on a plain function
    return method


def sweep(run: Callable[[Work], int], *, every: float, pace: float = 0, yields: float = 0) -> Any:
    """Declare a periodic task that runs in a transaction every `every` seconds, in one process.

    `run` returns the number of items processed. If that is not 0, the next run follows after `pace`
    seconds, and up to `yields` seconds later while RPC calls continue to arrive. `wake(<task name>,
    1)` starts a run immediately.
    """
    return _loop(SweepSpec(run, every, pace, yields))


def pump(run: Callable[[], int], *, every: float, at_once: int = 1) -> Any:
    """Declare a background worker that runs every `every` seconds and when woken.

    `run` opens its own transactions and returns the number of items processed. `at_once` is the
    number of concurrent loops.
    """
    return _loop(PumpSpec(run, every, at_once))


def _loop(spec: SweepSpec | PumpSpec) -> Any:
    def method(_service: Any) -> None:
        """Placeholder for nameko; the loop calls the task directly."""

    method.__name__ = spec.name
    method.spec = spec  # type: ignore[attr-defined] # set on a plain function
    return LoopEntrypoint.decorator(spec)(method)
