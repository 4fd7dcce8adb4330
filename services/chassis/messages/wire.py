"""What travels between processes: who acts, what is asked of a service, and what has happened."""

from __future__ import annotations

import re
from datetime import datetime
from typing import Any, ClassVar, Generic, Literal, TypeVar, cast

from pydantic import BaseModel, ConfigDict

Audience = Literal["contractor", "operator", "system", "public"]
_BOUNDARY = re.compile(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])")


def snake_case(name: str) -> str:
    """`RequestInformation` -> `request_information`."""
    return _BOUNDARY.sub("_", name).lower()


class Actor(BaseModel):
    """The caller as proven by a service token; names as they were when it was signed."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    audience: Audience = "public"
    user_id: str = ""
    name: str = ""
    firm_id: str = ""
    firm_name: str = ""
    firm_orgnr: str = ""
    firm_approved: bool = False
    utility: str = ""
    roles: frozenset[str] = frozenset()
    professions: frozenset[str] = frozenset()
    qualifications: frozenset[str] = frozenset()
    """Verified at the utility and not run out."""
    session_id: str = ""
    language: Literal["nb", "nn", "en"] = "nb"

    @classmethod
    def system(cls, name: str, utility: str = "") -> Actor:
        """The system itself: a sweep, a reaction, a seed."""
        return cls(audience="system", name=name, utility=utility)

    @property
    def key(self) -> str:
        """Identifies the caller in an idempotency scope."""
        return f"{self.audience}:{self.user_id or self.name or 'anonymous'}"

    def has(self, *roles: str) -> bool:
        """True when the actor holds at least one of the roles."""
        return not self.roles.isdisjoint(roles)

    def as_it_was(self) -> dict[str, str]:
        """What the audit trail keeps of an actor."""
        return {
            "audience": self.audience,
            "user_id": self.user_id,
            "name": self.name,
            "firm_id": self.firm_id,
            "firm_name": self.firm_name,
            "roles": " ".join(sorted(self.roles)),
        }


class Message(BaseModel):
    """A frozen value on the wire; a rejected value never shows up in an error.

    Its validator is built when first used: a process knows hundreds and uses some.
    """

    model_config = ConfigDict(
        frozen=True,
        extra="forbid",
        hide_input_in_errors=True,
        str_strip_whitespace=True,
        defer_build=True,
    )


class Nothing(Message):
    """The reply of an operation that has nothing to say but that it happened."""


Reply = TypeVar("Reply", bound=BaseModel)


class Request(Message, Generic[Reply]):
    """An order or a question to one service; the class name is the operation's name."""

    mutates: ClassVar[bool] = True
    secret_reply: ClassVar[bool] = False
    """True when the reply holds a secret: it is then not kept for a repeated key."""
    heavy: ClassVar[bool] = False
    """True when it hashes a password or reads a file: few are let in at a time, so that no others
    are held up."""
    seconds: ClassVar[float] = 5.0
    """How long the caller waits, in seconds; work past it is not started."""

    @classmethod
    def operation(cls) -> str:
        """`RequestInformation` -> `request_information`, the RPC method."""
        return snake_case(cls.__name__)

    @classmethod
    def served_by(cls) -> str:
        """The service whose contract defines the request."""
        parts = cls.__module__.split(".")
        return parts[parts.index("services") + 1]

    @classmethod
    def reply_type(cls) -> type[Reply]:
        """The model the reply is validated against."""
        for base in cls.__mro__:
            arguments = (
                cast(Any, base).__dict__.get("__pydantic_generic_metadata__", {}).get("args")
            )
            if arguments:
                return cast("type[Reply]", arguments[0])
        raise TypeError(f"{cls.__name__} does not name its reply")


class Command(Request[Reply], Generic[Reply]):
    """Changes something; carries an idempotency key."""


class Query(Request[Reply], Generic[Reply]):
    """Changes nothing; safe to repeat."""

    mutates: ClassVar[bool] = False


class Event(BaseModel):
    """A fact other services may need; read tolerantly, so fields may be added.

    `aggregate_field` names the field that identifies the thing it happened to; events of one
    aggregate are handled in sequence. `audit_only` facts are kept in the trail and not published.
    """

    model_config = ConfigDict(
        frozen=True, extra="ignore", hide_input_in_errors=True, defer_build=True
    )

    version: ClassVar[int] = 1
    aggregate_kind: ClassVar[str]
    aggregate_field: ClassVar[str]
    audit_only: ClassVar[bool] = False
    unaudited: ClassVar[frozenset[str]] = frozenset()
    """Fields that do not belong in the audit trail (sealed secrets, free text)."""

    @classmethod
    def type_name(cls) -> str:
        """`DecisionRecorded` -> `decision_recorded.v1`, also the routing key."""
        return f"{snake_case(cls.__name__)}.v{cls.version}"

    @classmethod
    def publisher(cls) -> str:
        """The service that tells it."""
        parts = cls.__module__.split(".")
        return parts[parts.index("services") + 1]

    @property
    def aggregate(self) -> str:
        """Identifies the thing it happened to."""
        return str(getattr(self, self.aggregate_field))


class Envelope(BaseModel):
    """An event on the wire."""

    model_config = ConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    id: str
    type: str
    source: str
    utility: str
    aggregate: str
    sequence: int
    at: datetime
    actor: dict[str, Any]
    trace: str
    data: dict[str, Any]

    @classmethod
    def received(cls, body: bytes, exchange: str, routing_key: str) -> Envelope:
        """The event in a message. Raises ValueError for anything else.

        The broker lets a service publish to its own exchange alone, so the exchange proves who
        speaks; the body proves nothing. A receiver also checks that the type is the speaker's
        (`Event.publisher`).
        """
        envelope = cls.model_validate_json(body)
        if (exchange, routing_key) != (events_exchange(envelope.source), envelope.type):
            raise ValueError("not published by its source under its own key")
        return envelope


def events_exchange(service: str) -> str:
    """Where a service tells what happened; nobody else may publish there."""
    return f"{service}.events"
