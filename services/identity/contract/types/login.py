"""Login and session types."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages import Actor, Message
from services.identity.contract.types.api_keys import KeyScope
from services.identity.contract.types.enums import FactorMethod, Portal
from services.identity.contract.types.people import PersonView


class LoginStep(Message):
    """The next step of a login after the first factor.

    `attempt` is the pre-session cookie's secret.
    """

    attempt: str
    next: Literal["factor", "enrol_mobile", "enrol_app"]
    methods: list[FactorMethod]
    hint: str
    resend_after: int = 60
    """Seconds until a new code may be requested."""
    code_withheld: bool = False
    """Whether no SMS was sent because the user has a passkey. `ResendCode` sends one."""


class LoginOptions(Message):
    """The ways of logging in that a utility's portal offers besides a password."""

    passkey: bool
    """Whether passkeys work at this portal's address."""
    remember_days: int
    """Days for which a device can be remembered; 0 if it cannot."""
    ansattporten: bool


class OpenedSession(Message):
    """A new session after a completed login.

    `secret` is for the cookie; only its hash is stored.
    """

    secret: str
    session_id: str
    idle_seconds: int
    ends_at: datetime
    person: PersonView
    known_as: str = ""
    """Device id for the browser to present at later logins; empty after a step-up."""
    remembered: bool = False
    """Whether the session has no idle timeout, so that its cookie must last until `ends_at`."""


class ActingChoice(Message):
    """A firm at a utility, or a staff position at a utility, that the user can switch to."""

    firm_id: str
    utility: str
    name: str
    """The firm's name; empty for a staff position."""


class CheckedSession(Message):
    """A validated session. `token` is the service token, which never leaves the gateway."""

    token: str
    actor: Actor
    session_id: str
    portal: Portal
    idle_until: datetime
    ends_at: datetime
    choices: list[ActingChoice] = []
    """The firms or utilities that the user can act for, if there are several."""
    introduce: bool = False
    """Whether to show the portal's introductory tour, which the user has not seen yet."""
    scopes: frozenset[KeyScope] | None = None
    """The API key's scopes; None for a person, whose access depends only on roles."""
    remembered: bool = False
    """Whether the session is on a remembered device, and so has no idle timeout."""


class SessionRow(Message):
    """One of a person's sessions."""

    session_id: str
    portal: Portal
    device: str
    opened_at: datetime
    seen_at: datetime
    current: bool
    remembered_until: datetime | None = None
    """When a remembered device must log in again; None for an ordinary session."""


class SessionRows(Message):
    """A user's sessions, newest first."""

    items: list[SessionRow]
