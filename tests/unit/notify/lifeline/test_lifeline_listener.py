"""The lifeline (the fallback pager) cancels its call only on events from the notify service."""

from __future__ import annotations

import threading
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import Mock

import pika
import pytest

from services.chassis.messages import Envelope, Event
from services.chassis.transport.declare import LIFELINE_EVENTS
from services.notify.contract.events.incidents import (
    IncidentAcknowledged,
    IncidentResolved,
    PageAccepted,
    SourceResolved,
)
from services.notify.lifeline.listener import Listener
from services.notify.lifeline.on_call import OnCallList
from services.notify.lifeline.spool import Spool

ONE, OTHER = "A-7K3M9Q", "A-222222"
AT = datetime(2026, 3, 1, 2, tzinfo=UTC)
RUNG = PageAccepted(reference=ONE, channel="call", at=AT)


def consume(folder: Path, event: Event, source: str = "notify") -> None:
    envelope = Envelope(
        id="e1",
        type=event.type_name(),
        source=source,
        utility="fjordby",
        aggregate=ONE,
        sequence=1,
        at=AT,
        actor={},
        trace="",
        data=event.model_dump(mode="json"),
    )
    Listener("", Spool(folder), OnCallList(folder, ())).take(envelope)


def stood_down(folder: Path) -> set[str]:
    return {file.stem for file in folder.glob("*.stood_down")}


@pytest.mark.parametrize(
    ("event", "references"),
    [
        (RUNG, {ONE}),
        (IncidentAcknowledged(reference=ONE, by="Vera", at=AT), {ONE}),
        (RUNG.model_copy(update={"also": [OTHER]}), {ONE, OTHER}),
        (IncidentResolved(reference=ONE, by="Vera", at=AT), {ONE}),
        (
            SourceResolved(reference=ONE, by="Vera", at=AT, source="s", count=1, closed=[OTHER]),
            {OTHER},
        ),
    ],
)
def test_call_is_cancelled_when_paged_acknowledged_or_closed(
    tmp_path: Path, event: Event, references: set[str]
) -> None:
    consume(tmp_path, event)
    assert stood_down(tmp_path) == references
    assert ("notify", event.type_name()) in LIFELINE_EVENTS, "and its queue gets the event"


def test_event_from_another_service_does_not_cancel_the_call(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="another service"):
        consume(tmp_path, RUNG, "documents")
    assert stood_down(tmp_path) == set()


def test_lifeline_without_a_broker_does_not_connect(tmp_path, monkeypatch) -> None:
    connect = Mock()
    monkeypatch.setattr(pika, "BlockingConnection", connect)
    Listener("", Spool(tmp_path), OnCallList(tmp_path, [])).run(threading.Event())
    connect.assert_not_called()
