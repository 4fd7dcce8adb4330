"""Data classes for simulated SMS, calls and emails."""

from collections.abc import Iterable
from dataclasses import dataclass, field, fields, is_dataclass
from datetime import datetime
from typing import Any, ClassVar, Literal

from . import clock

Kind = Literal["sms", "call", "email"]
Speaker = Literal["portal", "person"]
Carrier = Literal["twilio", "vonage", "sveve"]


@dataclass(slots=True, kw_only=True)
class Message:
    """One entry of the ledger; ``sent_at`` is when the sandbox took it, in UTC."""

    KIND: ClassVar[Kind]

    id: str
    to: str
    sender: str
    status: str
    sent_at: datetime = field(default_factory=clock.now)
    changed_at: datetime = field(default_factory=clock.now)
    arrived: bool = True
    """False if a fault dropped the message after the provider had accepted it."""

    @property
    def text(self) -> str:
        """The message's body or, for a call, the spoken prompts."""
        raise NotImplementedError

    @property
    def person(self) -> str:
        """The phone number or email address of the simulated person."""
        return self.to

    def record(self) -> dict[str, Any]:
        """Return all fields as a JSON-serialisable dictionary."""
        return {"kind": self.KIND, **self.part(each.name for each in fields(self))}

    def part(self, names: Iterable[str]) -> dict[str, Any]:
        """Return the named fields as a JSON-serialisable dictionary."""
        return {name: _plain(getattr(self, name)) for name in names}


@dataclass(slots=True, kw_only=True)
class Hook:
    """The URL and HTTP method of one of the portal's webhooks."""

    url: str
    method: str = "POST"


@dataclass(slots=True, kw_only=True)
class Sms(Message):
    """An SMS to a person or, if `inbound`, from a person."""

    KIND: ClassVar[Kind] = "sms"

    body: str
    direction: Literal["outbound-api", "outbound-reply", "inbound"] = "outbound-api"
    service_sid: str | None = None
    callback: Hook | None = None
    error_code: int | None = None
    delivered_at: datetime | None = None
    carrier: Carrier = "twilio"
    client_ref: str = ""
    """The portal's own reference, which Vonage echoes in its callbacks."""

    @property
    def text(self) -> str:
        return self.body

    @property
    def person(self) -> str:
        return self.sender if self.direction == "inbound" else self.to


@dataclass(slots=True, kw_only=True)
class Line:
    """One line of a call's transcript: a prompt or a key press."""

    who: Speaker
    text: str


@dataclass(slots=True, kw_only=True)
class Listening:
    """The key input that a call is waiting for: the digit count and the terminating key."""

    digits: int | None
    finish_on_key: str


@dataclass(slots=True, kw_only=True)
class Call(Message):
    """A phone call with the portal, including its transcript."""

    KIND: ClassVar[Kind] = "call"

    direction: Literal["outbound-api", "outbound-dial", "inbound"] = "outbound-api"
    parent: str | None = None
    """The id of the inbound call that this leg was dialled for."""

    lines: list[Line] = field(default_factory=list)
    listening: Listening | None = None
    callback: Hook | None = None
    events: list[str] = field(default_factory=lambda: ["completed"])
    answered_at: datetime | None = None
    ended_at: datetime | None = None
    carrier: Carrier = "twilio"

    @property
    def text(self) -> str:
        return "\n".join(line.text for line in self.lines if line.who == "portal")

    @property
    def person(self) -> str:
        return self.sender if self.direction == "inbound" else self.to

    @property
    def over(self) -> bool:
        return self.ended_at is not None

    @property
    def seconds(self) -> int | None:
        """The billed duration in whole seconds, or None until the call ends."""
        if self.ended_at is None:
            return None
        return round((self.ended_at - (self.answered_at or self.ended_at)).total_seconds())


@dataclass(slots=True, kw_only=True)
class Attachment:
    """The name and size in bytes of an attachment. Its content is not stored."""

    name: str
    size: int


@dataclass(slots=True, kw_only=True)
class Mail(Message):
    """An email as delivered to one recipient."""

    KIND: ClassVar[Kind] = "email"

    subject: str
    body: str
    html: str | None = None
    attachments: list[Attachment] = field(default_factory=list)
    stop: str = ""
    """The one-click unsubscribe URL (RFC 8058)."""
    message_id: str = ""
    reply_to: str = ""

    @property
    def text(self) -> str:
        return self.body


def read_record(record: dict[str, Any]) -> Message:
    """Rebuild a message from the output of `record()`."""
    values = dict(record)
    kind = values.pop("kind")
    for name in ("sent_at", "changed_at", "delivered_at", "answered_at", "ended_at"):
        if values.get(name):
            values[name] = datetime.fromisoformat(values[name])
    if values.get("callback"):
        values["callback"] = Hook(**values["callback"])
    if kind == "email":
        values["attachments"] = [Attachment(**each) for each in values["attachments"]]
        return Mail(**values)
    if kind == "call":
        values["lines"] = [Line(**each) for each in values["lines"]]
        values["listening"] = Listening(**values["listening"]) if values["listening"] else None
        return Call(**values)
    return Sms(**values)


def _plain(value: Any) -> Any:
    """Convert a value for JSON. `dataclasses.asdict` is too slow because it deep-copies."""
    if isinstance(value, datetime):
        return value.isoformat()
    if isinstance(value, list):
        return [_plain(each) for each in value]
    if is_dataclass(value):
        return {each.name: _plain(getattr(value, each.name)) for each in fields(value)}
    return value
