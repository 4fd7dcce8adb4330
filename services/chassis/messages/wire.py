"""Base types of inter-process messages: actors, RPC requests and events."""

from __future__ import annotations

import re
from datetime import datetime
from functools import cache
from typing import Any, ClassVar, Literal, cast

from pydantic import BaseModel, ConfigDict

from services.chassis.messages.access import AccessPolicy, StepUpLevel
from services.chassis.messages.refusal import FieldError, InvalidRequest, RoleMissing

Audience = Literal["contractor", "operator", "system", "public"]
SAME_VALUES = "The stored values already equal those in the request."
"""The `already_done` of a command that saves what it is given."""
_BOUNDARY = re.compile(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])")


def snake_case(name: str) -> str:
    """Convert a class name to snake case: `RequestInformation` -> `request_information`."""
    return _BOUNDARY.sub("_", name).lower()


class Actor(BaseModel):
    """The caller, as authenticated by a service token; names are as of the token's signing."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    audience: Audience = "public"
    user_id: str = ""
    name: str = ""
    mobile: str = ""
    """A firm user's number, which the duty officer calls back. `as_it_was` does not store it."""
    firm_id: str = ""
    firm_name: str = ""
    firm_orgnr: str = ""
    firm_approved: bool = False
    firm_pending: bool = False
    """Whether the firm's registration awaits approval."""
    utility: str = ""
    roles: frozenset[str] = frozenset()
    professions: frozenset[str] = frozenset()
    qualifications: frozenset[str] = frozenset()
    """The firm's qualifications that the utility has verified and that have not expired."""
    session_id: str = ""
    language: Literal["nb", "nn", "en"] = "nb"
    stepped_up_until: datetime | None = None
    """When the latest second factor stops covering sensitive operations; None without a login."""
    scopes: frozenset[str] | None = None
    """The scopes of an API key; None for any other caller."""

    @classmethod
    def system(cls, name: str, utility: str = "") -> Actor:
        """Return a system actor, for periodic tasks, event handlers and seeding."""
        return cls(audience="system", name=name, utility=utility)

    @property
    def key(self) -> str:
        """The caller's identity within an idempotency scope."""
        return f"{self.audience}:{self.user_id or self.name or 'anonymous'}"

    def has(self, *roles: str) -> bool:
        """Return whether the actor has at least one of the roles."""
        return not self.roles.isdisjoint(roles)

    def ensure_role(self, *roles: str) -> None:
        """Raise RoleMissing without one of the roles; for rules that depend on the object."""
        if not self.utility or not self.has(*roles):
            raise RoleMissing(needs=list(roles))

    def as_it_was(self) -> dict[str, str]:
        """Return the snapshot of the actor that is stored with audit entries and events."""
        return {
            "audience": self.audience,
            "user_id": self.user_id,
            "name": self.name,
            "firm_id": self.firm_id,
            "firm_name": self.firm_name,
            "roles": " ".join(sorted(self.roles)),
        }


class Message(BaseModel):
    """Base class of immutable wire messages. Validation errors never include the input.

    Validators are built on first use, because a process imports hundreds and uses only some.
    """

    model_config = ConfigDict(
        frozen=True,
        extra="forbid",
        hide_input_in_errors=True,
        str_strip_whitespace=True,
        defer_build=True,
    )


class Nothing(Message):
    """The empty reply of an operation that returns no data."""


class Request[Reply: BaseModel](Message):
    """An RPC request to one service; the class name determines the operation's name."""

    access: ClassVar[AccessPolicy]
    """Who may send the request. A service does not start if one of its requests lacks this."""
    step_up: ClassVar[StepUpLevel | None] = None
    """The second factor that the caller must have given in the last ten minutes, if any."""
    mutates: ClassVar[bool] = True
    secret_reply: ClassVar[bool] = False
    """Whether the reply contains a secret, and so is not stored for idempotent retries."""
    looked_up: ClassVar[frozenset[str]] = frozenset()
    """Fields that the gateway fills from another service, and so may differ in a retry."""
    heavy: ClassVar[bool] = False
    """Whether the request hashes a password or reads a file; few of these run concurrently."""
    seconds: ClassVar[float] = 5.0
    """The caller's timeout in seconds; a request is not started after it has passed."""

    @classmethod
    @cache
    def operation(cls) -> str:
        """Return the RPC method name: `RequestInformation` -> `request_information`."""
        return snake_case(cls.__name__)

    @classmethod
    @cache
    def served_by(cls) -> str:
        """Return the name of the service whose contract defines the request."""
        parts = cls.__module__.split(".")
        return parts[parts.index("services") + 1]

    @classmethod
    @cache
    def reply_type(cls) -> type[Reply]:
        """Return the model that the reply is validated against."""
        for base in cls.__mro__:
            arguments = (
                cast(Any, base).__dict__.get("__pydantic_generic_metadata__", {}).get("args")
            )
            if arguments:
                return cast("type[Reply]", arguments[0])
        raise TypeError(f"{cls.__name__} does not declare its reply type")


class Command[Reply: BaseModel](Request[Reply]):
    """A request that changes state and carries an idempotency key."""

    cannot_conflict: ClassVar[str] = ""
    """Why this action on a case, order, incident or notice is not `Versioned`."""
    already_done: ClassVar[str] = ""
    """When and why the command succeeds without changing anything; the API description shows it.

    Without this, a command that changes nothing is refused with NothingChanged.
    """

    def ensure_omitted(self, *fields: str) -> None:
        """Raise InvalidRequest for each of the fields that has a value, which would be ignored."""
        if errors := [FieldError(field=x, code="no_effect") for x in fields if getattr(self, x)]:
            raise InvalidRequest(errors=errors)


class Query[Reply: BaseModel](Request[Reply]):
    """A read-only request, which is safe to retry."""

    mutates: ClassVar[bool] = False


class Event(BaseModel):
    """Base class of published events. Unknown fields are ignored, so fields may be added.

    `aggregate_field` names the field that identifies the affected object; events of one aggregate
    are handled in order. An `audit_only` event is written to the audit log but not published.
    """

    model_config = ConfigDict(
        frozen=True, extra="ignore", hide_input_in_errors=True, defer_build=True
    )

    version: ClassVar[int] = 1
    aggregate_kind: ClassVar[str]
    aggregate_field: ClassVar[str]
    audit_only: ClassVar[bool] = False
    audited: ClassVar[bool] = True
    """False for an event that only repeats what other events have written to the audit log."""
    unaudited: ClassVar[frozenset[str]] = frozenset()
    """Fields omitted from the audit log, such as sealed secrets and free text."""

    @classmethod
    def type_name(cls) -> str:
        """Return the event type and routing key: `DecisionRecorded` -> `decision_recorded.v1`."""
        return f"{snake_case(cls.__name__)}.v{cls.version}"

    @classmethod
    def publisher(cls) -> str:
        """Return the name of the service that publishes the event."""
        parts = cls.__module__.split(".")
        return parts[parts.index("services") + 1]

    @property
    def aggregate(self) -> str:
        """The id of the object that the event is about."""
        return str(getattr(self, self.aggregate_field))


class Envelope(BaseModel):
    """An event's payload and metadata, as sent through the broker."""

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
    traceparent: str | None = None
    """The W3C trace context; None if tracing is off."""

    @classmethod
    def received(cls, body: bytes, exchange: str, routing_key: str) -> Envelope:
        """Parse a broker message and check its origin. Raises ValueError if either fails.

        The broker lets a service publish only to its own exchange, so the exchange authenticates
        the sender; the body does not. Receivers also check that the event type belongs to that
        sender (`Event.publisher`).
        """
        envelope = cls.model_validate_json(body)
        if (exchange, routing_key) != (events_exchange(envelope.source), envelope.type):
            raise ValueError("exchange or routing key does not match the envelope")
        return envelope


def events_exchange(service: str) -> str:
    """Return the name of a service's event exchange, to which only that service may publish."""
    return f"{service}.events"
