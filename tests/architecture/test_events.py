"""Every event in a contract is published and has a consumer."""

from __future__ import annotations

import ast
from importlib import import_module
from unittest.mock import MagicMock

import pytest

from services.cases.contract.events.case_event import CaseEvent
from services.chassis.messages import Event, events_exchange
from services.chassis.transport import bindings
from services.chassis.transport.declare import LIFELINE_EVENTS, declare
from services.chassis.transport.specs import service_class
from services.identity.contract.events.sessions import SessionEnded
from tests.architecture.checks import meanings
from tests.architecture.checks.sources import SERVICES, Source, files, identifiers, python
from tests.architecture.services_map import events_of, every_event, subscriptions
from tests.architecture.verdict import none_of

UNHEARD: dict[str, str] = {}
"""Events without a consumer, and why each is published anyway."""


def telling_code(service: str) -> list[Source]:
    """Return a service's source files, excluding its contract."""
    every = files(f"services/{service}", ".py")
    return [source for source in every if not source.under(f"services/{service}/contract")]


def emits(source: Source) -> bool:
    """True when the file calls `emit`."""
    return any(
        isinstance(node, ast.Call)
        and isinstance(node.func, ast.Attribute)
        and node.func.attr == "emit"
        for node in source.nodes
    )


def untold(events: list[str], code: list[Source]) -> list[str]:
    """Report events that no code constructs; all of them if the code never calls `emit`."""
    made = meanings.built(code) if any(emits(source) for source in code) else frozenset()
    return [f"{event}: in the contract, never told" for event in events if event not in made]


def gateway_receives(event: type[Event], code: tuple[Source, ...]) -> bool:
    """Return whether the gateway references the event. It streams every `CaseEvent`."""
    return issubclass(event, CaseEvent) or any(
        event.__name__ in identifiers(source) for source in code
    )


@pytest.mark.parametrize("service", SERVICES)
def test_every_event_is_published(service: str) -> None:
    none_of(untold([event.__name__ for event in events_of(service)], telling_code(service)))


def test_every_event_has_a_consumer() -> None:
    received = {event for service in SERVICES for event in subscriptions(service)}
    none_of(
        f"{event.publisher()}: nobody hears {event.__name__}"
        for event in every_event()
        if not event.audit_only
        and event not in received
        and (event.publisher(), event.type_name()) not in LIFELINE_EVENTS
        and not gateway_receives(event, python("gateway"))
        and event.__name__ not in UNHEARD
    )


def test_the_stored_bindings_are_current():
    assert bindings.stored() == bindings.generate(), f"run `python -m {bindings.__name__}`"


def test_a_service_with_outdated_bindings_does_not_start(monkeypatch):
    service = service_class(import_module("services.cases.service"))
    bindings.ensure_stored(service)
    outdated = bindings.stored()
    outdated["cases.inbox"]["identity"].pop()
    monkeypatch.setattr(bindings, "stored", lambda: outdated)
    with pytest.raises(SystemExit, match="outdated"):
        bindings.ensure_stored(service)


def test_every_event_is_routable_without_a_running_gateway() -> None:
    """An event that the broker returns as unroutable would block the outbox relay."""
    channel = MagicMock()
    declare(channel)
    ways = {each.args[1:] for each in channel.queue_bind.call_args_list}
    none_of(
        f"{event.__name__} has no queue to go to"
        for event in every_event()
        if not event.audit_only
        and (events_exchange(event.publisher()), event.type_name()) not in ways
    )


def test_audit_only_events_have_no_subscribers() -> None:
    received = {event for service in SERVICES for event in subscriptions(service)}
    none_of(f"{event.__name__} is not published" for event in received if event.audit_only)


def test_every_subscription_is_to_a_published_event() -> None:
    reported = set(every_event())
    types = {(event.publisher(), event.type_name()) for event in reported}
    none_of(
        f"{service} listens to {event.__name__}, which nobody tells"
        for service in SERVICES
        for event in subscriptions(service)
        if event not in reported
    )
    none_of(
        f"the lifeline waits for {kind} of {source}, which nobody tells"
        for source, kind in LIFELINE_EVENTS
        if (source, kind) not in types
    )


@pytest.mark.parametrize("service", SERVICES)
def test_every_service_consumes_session_ended(service: str) -> None:
    if service != SessionEnded.publisher():  # the publisher revokes the session directly
        assert SessionEnded in subscriptions(service)


def test_list_of_unconsumed_events_is_short_and_current() -> None:
    names = {event.__name__ for event in every_event()}
    assert UNHEARD.keys() <= names
    assert len(UNHEARD) <= 5
    assert all(UNHEARD.values())


def test_unpublished_event_is_detected() -> None:
    reported = Source("a.py", "work.emit(CaseReceived(case_id=1))\nof_case(CaseAssigned, case)")
    seen = Source("b.py", "def f(event: CaseWithdrawn):\n    isinstance(event, CaseDecided)")
    events = ["CaseReceived", "CaseAssigned", "CaseWithdrawn", "CaseDecided"]
    assert untold(events, [reported, seen]) == [
        "CaseWithdrawn: in the contract, never told",
        "CaseDecided: in the contract, never told",
    ]
    assert len(untold(events, [Source("c.py", "CaseReceived(case_id=1)")])) == len(events)


def test_unconsumed_event_is_detected() -> None:
    class RainFell(Event):
        """Not in any contract."""

    assert not gateway_receives(RainFell, python("gateway"))
    assert gateway_receives(
        RainFell, (Source("gateway/platform/live/weather.py", "TOPICS = {RainFell: 1}"),)
    )
