"""Types for staff login through a utility's SSO provider."""

from __future__ import annotations

from services.chassis.messages import Message
from services.identity.contract.types.login import LoginStep, OpenedSession


class StaffLogin(Message):
    """The SSO option on the operator portal's login page. `provider` is empty if there is none."""

    provider: str = ""


class SentToProvider(Message):
    """The redirect that starts an SSO login. `attempt` is the pre-session cookie's secret."""

    attempt: str
    address: str


class BackFromProvider(Message):
    """The result of an SSO callback: either an open session or a request for a second factor."""

    opened: OpenedSession | None = None
    step: LoginStep | None = None
