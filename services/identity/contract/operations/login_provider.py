"""Requests for staff login through the utility's SSO provider (OpenID Connect)."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.chassis.messages import PUBLIC, Command, Query
from services.identity.contract.operations.origin import Caller
from services.identity.contract.types.enums import SecretText
from services.identity.contract.types.login_provider import (
    BackFromProvider,
    SentToProvider,
    StaffLogin,
)


class GetStaffLogin(Query[StaffLogin]):
    """Return the SSO login option of a utility's staff, if any (public)."""

    access = PUBLIC

    utility: str


class BeginProviderLogin(Command[SentToProvider]):
    """Start an SSO login and return the provider URL to redirect to (public).

    Raises NoLoginProvider.
    """

    access = PUBLIC
    secret_reply: ClassVar[bool] = True
    seconds: ClassVar[float] = 8.0
    utility: str


class CompleteProviderLogin(Command[BackFromProvider]):
    """Complete an SSO login from the provider's callback (public).

    The `attempt` secret proves that the same browser started the login. Raises LoginExpired,
    ProviderDenied, ProviderUnavailable.
    """

    access = PUBLIC
    secret_reply: ClassVar[bool] = True
    seconds: ClassVar[float] = 12.0
    attempt: SecretText
    state: Annotated[str, Field(max_length=500)]
    code: Annotated[str, Field(max_length=4000)] = ""
    issuer: Annotated[str, Field(max_length=500)] = ""
    """The callback's `iss` parameter (RFC 9207)."""
    caller: Caller = Caller()
