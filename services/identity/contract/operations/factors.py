"""Requests for managing the caller's second factors. Adding or removing one requires step-up."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Command, Nothing, Query
from services.identity.contract.types.enums import SecretText
from services.identity.contract.types.factors import (
    FactorAnswer,
    FactorName,
    FactorsView,
    NewRecoveryCodes,
    NewTotp,
    PasskeyOptions,
    PasskeyRow,
    PasskeyRows,
)


class GetFactors(Query[FactorsView]):
    """Return a summary of the caller's login factors."""

    utility: str = ""
    """The utility whose portal the browser is on; by default the one that the caller acts at."""


class BeginTotp(Command[NewTotp]):
    """Generate a TOTP key for an authenticator app. The key is inactive until `ConfirmTotp`.

    Raises StepUpNeeded, OnHold, FactorExists.
    """

    secret_reply: ClassVar[bool] = True


class ConfirmTotp(Command[Nothing]):
    """Activate the authenticator app with its first code.

    Raises WrongCode, TooManyTries, FactorNotFound.
    """

    code: SecretText


class RemoveTotp(Command[Nothing]):
    """Remove the authenticator app. Raises StepUpNeeded, OnHold, FactorNotFound, LastFactor."""


class ListPasskeys(Query[PasskeyRows]):
    """List the caller's passkeys for both portals."""


class BeginPasskey(Command[PasskeyOptions]):
    """Create a challenge for registering a passkey at this portal. Raises StepUpNeeded, OnHold."""


class AddPasskey(Command[PasskeyRow]):
    """Register a passkey from the authenticator's response.

    Raises PasskeyRefused, TooManyPasskeys.
    """

    name: FactorName
    credential: FactorAnswer


class RenamePasskey(Command[PasskeyRow]):
    """Rename a passkey. Raises FactorNotFound."""

    passkey_id: str
    name: FactorName


class RemovePasskey(Command[Nothing]):
    """Remove a passkey. Raises StepUpNeeded, OnHold, FactorNotFound, LastFactor."""

    passkey_id: str


class MakeRecoveryCodes(Command[NewRecoveryCodes]):
    """Generate ten recovery codes, replacing any earlier ones. Raises StepUpNeeded, OnHold."""

    secret_reply: ClassVar[bool] = True
