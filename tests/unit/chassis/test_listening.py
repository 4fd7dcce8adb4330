"""One event handler can subscribe to several event types."""

from __future__ import annotations

from nameko.containers import ServiceContainer

from services.chassis.db.work import Work
from services.chassis.messages import Event
from services.chassis.transport.entrypoints import ListenEntrypoint, listen
from services.chassis.transport.specs import ListenerSpec, declared


class NoteEvent(Event):
    """Base class of the sample events."""

    aggregate_kind = "note"
    aggregate_field = "note_id"

    note_id: str = ""


class NoteWritten(NoteEvent):
    """Sample event: a note was written."""


class NoteRead(NoteEvent):
    """Sample event: a note was read."""


class NoteLost(NoteEvent):
    """Sample event: a note was lost."""


def follow(event: NoteEvent, work: Work) -> None:
    """Handle several event types (declared only, never called)."""


def on_note_lost(event: NoteLost, work: Work) -> None:
    """Handle one event type (declared only, never called)."""


class Notes:
    """A sample service declaration."""

    name = "notes"
    follow = listen(follow, NoteWritten, NoteRead, ahead=True)
    on_note_lost = listen(on_note_lost)


def test_handler_is_declared_and_bound_for_each_event_type() -> None:
    expected = {
        (follow, NoteWritten, True),
        (follow, NoteRead, True),
        (on_note_lost, NoteLost, False),
    }
    specs = [*declared(Notes, ListenerSpec)]
    assert {(spec.run, spec.event, spec.ahead) for spec in specs} == expected
    entrypoints = ServiceContainer(Notes, {"AMQP_URI": "memory://"}).entrypoints
    bound = [each.spec for each in entrypoints if isinstance(each, ListenEntrypoint)]
    assert {(spec.run, spec.event, spec.ahead) for spec in bound} == expected
    assert len(specs) == len(bound) == len(expected)
