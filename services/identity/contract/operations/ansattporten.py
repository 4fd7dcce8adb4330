"""Requests for logging firms' users in through Ansattporten, and for linking their accounts."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import PUBLIC, Command, Nothing, Query, firm
from services.identity.contract.operations.origin import Caller
from services.identity.contract.types.enums import Language
from services.identity.contract.types.login import OpenedSession
from services.identity.contract.types.login_provider import (
    ProviderCallback,
    ProviderLogout,
    SentToProvider,
)


class BeginAnsattportenLogin(Command[SentToProvider]):
    """Start a login and return the URL to redirect to (public).

    Raises NoAnsattporten, AnsattportenUnavailable.
    """

    access = PUBLIC
    secret_reply: ClassVar[bool] = True
    seconds: ClassVar[float] = 8.0
    utility: str
    language: Language = "nb"


class CompleteAnsattportenLogin(Command[OpenedSession]):
    """Open a session for the account that the identity is linked to (public).

    Raises LoginExpired, AnsattportenDenied, AnsattportenUnavailable, AnsattportenNotLinked,
    NotInRepresentedFirm, BlockedByFirm, LoginNotAllowed.
    """

    access = PUBLIC
    secret_reply: ClassVar[bool] = True
    seconds: ClassVar[float] = 12.0
    callback: ProviderCallback
    caller: Caller = Caller()


class GetAnsattportenLogout(Query[ProviderLogout]):
    """Return the URL that ends the browser's session at Ansattporten (public).

    Raises NoAnsattporten, AnsattportenUnavailable.
    """

    access = PUBLIC
    seconds: ClassVar[float] = 8.0
    utility: str


class BeginAnsattportenLink(Command[SentToProvider]):
    """Start linking the caller's account, and return the URL to redirect to.

    Raises OnHold, NoAnsattporten, AnsattportenUnavailable.
    """

    access = firm()
    step_up = "own_factor"
    secret_reply: ClassVar[bool] = True
    seconds: ClassVar[float] = 8.0
    utility: str
    """The utility whose portal the browser is on."""


class CompleteAnsattportenLink(Command[Nothing]):
    """Link the identity to the caller's account, in the session that started the linking.

    Raises LoginExpired, AnsattportenDenied, AnsattportenUnavailable, AnsattportenInUse.
    """

    access = firm()
    seconds: ClassVar[float] = 12.0
    callback: ProviderCallback


class UnlinkAnsattporten(Command[Nothing]):
    """Remove the caller's links to Ansattporten. Raises FactorNotFound."""

    access = firm()
    step_up = "own_factor"
