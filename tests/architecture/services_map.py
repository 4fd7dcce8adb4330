"""Introspect the services' contracts and the entrypoints declared in `service.py`."""

from __future__ import annotations

import importlib
from typing import Any

from services.chassis import housekeeping
from services.chassis.messages import Event, Request, contracts, snake_case
from services.chassis.messages.contracts import declared_in
from services.chassis.transport.specs import (
    ListenerSpec,
    OperationSpec,
    PumpSpec,
    SweepSpec,
    declared,
    service_class,
)
from tests.architecture.checks.sources import SERVICES


def requests_of(service: str) -> dict[str, str]:
    """Map each operation in the service's contract to its request class."""
    requested = declared_in(f"services.{service}.contract.operations", Request)
    return {request.operation(): request.__name__ for request in requested}


def events_of(service: str) -> list[type[Event]]:
    """Return the events that a service publishes, excluding their base classes."""
    reported = contracts.events_of(service)
    return [
        event
        for event in reported
        if not any(other in event.__subclasses__() for other in reported)
    ]


def every_event() -> list[type[Event]]:
    """The events of every contract."""
    return [event for service in SERVICES for event in events_of(service)]


def _declared(service: str, kind: type[Any]) -> list[Any]:
    module = importlib.import_module(f"services.{service}.service")
    return list(declared(service_class(module), kind))


def exposed_by(service: str) -> list[str]:
    """Return the operations in `service.py`, in declaration order."""
    return [spec.name for spec in _declared(service, OperationSpec)]


def answered_by_chassis(service: str) -> dict[str, str]:
    """Map each operation that the chassis implements for every service to its request class."""
    return {
        spec.name: spec.request.__name__
        for spec in _declared(service, OperationSpec)
        if spec.function.__module__ == housekeeping.__name__
    }


def subscriptions(service: str) -> list[type[Event]]:
    """Return the events that the service consumes."""
    return [spec.event for spec in _declared(service, ListenerSpec)]


def events_by_reaction(service: str) -> dict[str, set[str]]:
    """Map each handler of several events to the names of those events."""
    received: dict[str, set[str]] = {}
    for spec in _declared(service, ListenerSpec):
        received.setdefault(spec.run.__name__, set()).add(snake_case(spec.event.__name__))
    return {reaction: events for reaction, events in received.items() if len(events) > 1}


def loops_of(service: str) -> list[str]:
    """Return the names of the service's periodic tasks and background loops."""
    return [spec.name for kind in (SweepSpec, PumpSpec) for spec in _declared(service, kind)]
