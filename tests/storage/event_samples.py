"""A sample of every event that a service consumes, generated from the contracts.

All samples concern the same case, firm, person and utility, so that they conflict.
"""

from __future__ import annotations

import types
import typing
from collections.abc import Sequence
from datetime import UTC, date, datetime
from typing import Any, Literal, Union, get_args, get_origin

from pydantic import BaseModel

from services.chassis.messages import Envelope, Event

NOON = datetime(2026, 9, 7, 10, tzinfo=UTC)
UTILITY = "eksempel"
SAID: dict[str, Any] = {
    "utility_id": UTILITY,
    "status": "in_progress",
    "orgnr": "311153056",
    "mobile": "+4799900001",
    "old_mobile": "+4799900002",
    "email": "nora@muffe.example",
    "post": "post@muffe.example",
    "invoice": "faktura@muffe.example",
    "contact": "kontakt@muffe.example",
    "language": "nn",
    "duty_phone": "+4712345678",
    "phone": "+4755500000",
    "lat": 60.39,
    "lon": 5.32,
}
"""Sample values by field name, for fields whose type alone gives no sensible value."""
APART: dict[str, dict[str, Any]] = {
    "CaseDisposed": {"case_id": "another"},
    "PersonErased": {"person_id": "another"},
    "PracticeErased": {"utility_id": "ovingsvann-0123456789ab"},
}
"""Field overrides that make erasure events refer to other ids than the remaining samples.

An erased person or case gets no more notifications, so the result would depend on the event order.
Only a practice tenant can be erased.
"""
PLAIN: dict[Any, Any] = {
    int: 1,
    float: 1.0,
    bool: True,
    datetime: NOON,
    date: NOON.date(),
    Any: "",
}


def sample(event: type[Event], revision: int) -> Event:
    """Build a sample event. `revision` orders the events about the same entity."""
    values = {name: _of(name, field.annotation) for name, field in event.model_fields.items()}
    if "revision" in values:
        values["revision"] = revision
    values |= APART.get(event.__name__, {})
    if "document_id" in values:
        values["document_id"] = event.__name__.lower()  # no file gets two verdicts
    if "status" in values:
        values["status"] = _first(event.model_fields["status"].annotation, SAID["status"])
    return event.model_validate(values)


def envelope(event: Event, number: int) -> Envelope:
    """Wrap the event in its transport envelope."""
    return Envelope(
        id=f"event-{number}",
        type=event.type_name(),
        source=event.publisher(),
        utility=UTILITY,
        aggregate=event.aggregate,
        sequence=number,
        at=NOON,
        actor={},
        trace="trace",
        data=event.model_dump(mode="json"),
    )


def _first(annotation: Any, wanted: str) -> str:
    words = [word for word in _words(annotation) if isinstance(word, str)]
    return wanted if not words or wanted in words else words[0]


def _words(annotation: Any) -> Sequence[Any]:
    if get_origin(annotation) is Literal:
        return get_args(annotation)
    return [word for inner in get_args(annotation) for word in _words(inner)]


def _of(name: str, annotation: Any) -> Any:
    origin, inner = get_origin(annotation), get_args(annotation)
    if origin in {Union, types.UnionType}:
        return _of(name, next(part for part in inner if part is not type(None)))
    if origin is typing.Annotated:
        return _of(name, inner[0])
    if origin is not None:
        return _collection(name, origin, inner)
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        return {n: _of(n, field.annotation) for n, field in annotation.model_fields.items()}
    if annotation is str:
        return SAID.get(name) or SAID.get(name.rpartition("_")[2], f"{name}-1")
    return SAID.get(name, PLAIN[annotation])


def _collection(name: str, origin: Any, inner: tuple[Any, ...]) -> Any:
    """Return a literal's first value, a text in every language, or an empty collection."""
    if origin is Literal:
        return inner[0]
    if origin is dict:
        return {word: _of(name, inner[1]) for word in _words(inner[0])}
    return []
