"""Types for login through an OpenID Connect provider: a utility's own, or Ansattporten."""

from __future__ import annotations

from pydantic import Field

from services.chassis.messages import Message
from services.identity.contract.types.enums import SecretText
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


class ProviderCallback(Message):
    """A callback's parameters, and the secret that proves that this browser started the login."""

    attempt: SecretText
    state: str = Field(max_length=500)
    code: str = Field(default="", max_length=4000)
    issuer: str = Field(default="", max_length=500)
    """The callback's `iss` parameter (RFC 9207)."""


class ProviderLogout(Message):
    """The URL that ends the browser's session at the provider and returns to the portal."""

    address: str
