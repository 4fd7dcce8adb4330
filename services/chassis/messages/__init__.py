"""Types exchanged between processes: requests, events, domain errors, actors and envelopes."""

from services.chassis.messages.access import PUBLIC, SYSTEM, firm, staff
from services.chassis.messages.addresses import Email, StoredEmail, ValidEmail
from services.chassis.messages.editing import Edit, Partial, version_of, wire_json
from services.chassis.messages.links import holds_link
from services.chassis.messages.paging import MovingList
from services.chassis.messages.practice import is_practice, practice_code, utility_shown
from services.chassis.messages.questions import Confirmable, Question, confirming
from services.chassis.messages.refusal import (
    AlreadyDone,
    Busy,
    FieldError,
    InvalidRequest,
    KeyReused,
    Kind,
    Overtaken,
    Refusal,
    RoleMissing,
    SignInRequired,
    VersionRequired,
)
from services.chassis.messages.texts import Lines, Markdown, OneLine
from services.chassis.messages.versions import Change, Outdated, Versioned, version_token
from services.chassis.messages.wire import (
    SAME_VALUES,
    Actor,
    Audience,
    Command,
    Envelope,
    Event,
    Message,
    Nothing,
    Query,
    Request,
    events_exchange,
    snake_case,
)

__all__ = [
    "PUBLIC",
    "SAME_VALUES",
    "SYSTEM",
    "Actor",
    "AlreadyDone",
    "Audience",
    "Busy",
    "Change",
    "Command",
    "Confirmable",
    "Edit",
    "Email",
    "Envelope",
    "Event",
    "FieldError",
    "InvalidRequest",
    "KeyReused",
    "Kind",
    "Lines",
    "Markdown",
    "Message",
    "MovingList",
    "Nothing",
    "OneLine",
    "Outdated",
    "Overtaken",
    "Partial",
    "Query",
    "Question",
    "Refusal",
    "Request",
    "RoleMissing",
    "SignInRequired",
    "StoredEmail",
    "ValidEmail",
    "VersionRequired",
    "Versioned",
    "confirming",
    "events_exchange",
    "firm",
    "holds_link",
    "is_practice",
    "practice_code",
    "snake_case",
    "staff",
    "utility_shown",
    "version_of",
    "version_token",
    "wire_json",
]
