"""A service class's entrypoint declarations, as plain values for tests and the broker topology."""

from __future__ import annotations

import typing
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any, Literal

from pydantic import BaseModel

from services.chassis.db.work import Work
from services.chassis.messages import Event, Request

OpenTo = Literal["public", "firm", "staff", "system"]
AUDIENCES: dict[str, str] = {"firm": "contractor", "staff": "operator", "system": "system"}


@dataclass(frozen=True)
class OperationSpec:
    """The declaration of an RPC operation: its function, request type and allowed callers."""

    run: Callable[[Any, Work], BaseModel]
    request: type[Request[Any]]
    open_to: frozenset[OpenTo]
    autocommit: bool = False

    @property
    def name(self) -> str:
        """The RPC method name."""
        return self.request.operation()


@dataclass(frozen=True)
class ListenerSpec:
    """The declaration of a handler for one event type."""

    run: Callable[[Any, Work], None]
    event: type[Event]
    ahead: bool = False
    """Whether the event uses the express queue, because a user is waiting for its effect."""


@dataclass(frozen=True)
class SweepSpec:
    """The declaration of a periodic task: one transaction per run, in one process at a time."""

    run: Callable[[Work], int]
    every: float
    pace: float = 0
    """Seconds between runs while there is more work."""
    yields: float = 0
    """Maximum extra seconds that a run waits for a gap in RPC calls."""

    @property
    def name(self) -> str:
        """The task's name, used for its lock, logs and metrics."""
        return self.run.__name__


@dataclass(frozen=True)
class PumpSpec:
    """The declaration of a background worker, which opens its own transactions around I/O."""

    run: Callable[[], int]
    every: float
    at_once: int = 1
    """Number of concurrent loops, so that one slow external call does not block the others."""

    @property
    def name(self) -> str:
        """The worker's name, used for its logs, its metrics and `wake`."""
        return self.run.__name__


@dataclass(frozen=True)
class StartSpec:
    """The declaration of a start-up task, which runs before the service accepts calls."""

    run: Callable[[Work], int]


def first_argument(function: Callable[..., Any]) -> Any:
    """Return the annotated type of a function's first parameter."""
    hints = typing.get_type_hints(function)
    return next(hint for name, hint in hints.items() if name != "return")


def operation_spec(
    operation: Callable[[Any, Work], BaseModel],
    request: type[Request[Any]],
    open_to: OpenTo | tuple[OpenTo, ...],
    *,
    autocommit: bool = False,
) -> OperationSpec:
    """Build an operation's spec.

    Raises TypeError unless the function is named after its request, or if a command is to run
    without a transaction.
    """
    if request.operation() != operation.__name__:
        raise TypeError(f"{operation.__name__} answers {request.__name__}: names must agree")
    if autocommit and request.mutates:
        raise TypeError(f"{request.__name__} is a command and needs a transaction")
    callers = (open_to,) if isinstance(open_to, str) else open_to
    return OperationSpec(operation, request, frozenset(callers), autocommit)


def declared(service: type, kind: type[Any]) -> Iterator[Any]:
    """Yield the specs of a kind declared on a service class; one attribute may hold several."""
    for value in vars(service).values():
        specs = getattr(value, "spec", ())
        for spec in specs if isinstance(specs, tuple) else (specs,):
            if isinstance(spec, kind):
                yield spec


def service_class(module: Any) -> type:
    """Return the service class of a `service.py` module.

    Raises TypeError unless there is just one.
    """
    found = [
        value
        for value in vars(module).values()
        if isinstance(value, type)
        and value.__module__ == module.__name__
        and hasattr(value, "name")
    ]
    if len(found) != 1:
        raise TypeError(f"{module.__name__} holds {len(found)} service classes")
    return found[0]
