"""Settings of the identity service, read once from the environment.

The defaults are the required limits.
"""

from __future__ import annotations

from functools import lru_cache
from typing import Annotated

from pydantic import Field, SecretStr, field_validator
from pydantic_settings import BaseSettings, NoDecode, SettingsConfigDict

from services.identity.contract.types.enums import Portal
from services.identity.contract.types.utilities import InactivityTimes
from services.identity.login.rules.ansattporten import Ansattporten
from services.identity.login.rules.oidc import LoginProvider


class IdentitySettings(BaseSettings):
    """Keys, external services and message limits. No limit can be turned off."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    utility: str = "fjordby"
    token_private_keys: str = ""
    """Path of the file with the private keys that sign service tokens."""
    factor_keys: Annotated[tuple[str, ...], NoDecode] = ()
    """Comma-separated keys of 64 hex digits for stored TOTP secrets and refresh tokens. The first
    encrypts and all decrypt, which allows rotation.
    """
    issuer: str = "Entreprenørportalen"
    """The portal's name in authenticator apps and passkey prompts."""
    public_url: str = "http://localhost:8000"
    operator_url: str = "http://operator.localhost:8000"
    oidc_providers: tuple[LoginProvider, ...] = ()
    """JSON list of OpenID Connect providers for staff login, at most one per utility."""
    oidc_client_secrets: dict[str, SecretStr] = {}
    """JSON object that maps a utility's code to its OpenID Connect client secret."""
    ansattporten: tuple[Ansattporten, ...] = ()
    """JSON list of Ansattporten clients for the login of firms' users, at most one per utility."""
    registry_url: str = "https://data.brreg.no/enhetsregisteret/api"
    """Base URL of Enhetsregisteret, the national register of firms."""
    registry_seconds: float = Field(default=3.0, gt=0, le=3.0)
    """Seconds for a register lookup, at most 3. A third of them is for connecting only."""

    resend_seconds: int = Field(default=60, gt=0)
    """Seconds before a code or an invitation may be resent. A new login sends a new code at once.
    """
    sends_per_number_ten_minutes: int = Field(default=3, gt=0)
    """Codes, confirmation and reset links, and account invitations to one mobile number or e-mail
    address in ten minutes. Each cause has its own count: the account's owner, another user, an
    anonymous client or a resident's subscription.
    """
    sends_per_number_day: int = Field(default=10, gt=0)
    """The same messages to one mobile number or e-mail address in a day, for each cause."""
    sends_per_address_hour: int = Field(default=20, gt=0)
    """Requests for a code or link that one client address may make in an hour without a correct
    password.
    """
    sends_day: int = Field(default=5000, gt=0)
    """Codes that the installation sends in a day after a correct password. Codes to unverified
    numbers have a separate budget of the same size.
    """
    sends_day_before_password: int = Field(default=2000, gt=0)
    """SMS about accounts, such as registration codes, that anonymous clients may trigger in a day,
    in the whole installation. SMS that confirm a resident's subscription have a separate budget of
    the same size. SMS about emergency reports are not counted.
    """
    invitations_day: int = Field(default=50, gt=0)
    """Account invitations, including resent ones, that one firm or the staff may send in a day, at
    each utility.
    """
    inactive_warn_days: int = Field(default=548, ge=90)
    """Days without a login before the account's owner is warned. A utility can override this and
    the next two in the portal.
    """
    inactive_rest_days: int = Field(default=30, ge=14)
    """Days from the warning until the account is deactivated."""
    inactive_erase_days: int = Field(default=365, ge=30)
    """Days from deactivation until the account is erased."""
    sms_prefixes: tuple[str, ...] = ("+47",)
    """JSON list of the country codes that login codes may be sent to. It can only narrow the
    choice, since users' numbers must be Norwegian.
    """

    @field_validator("factor_keys", mode="before")
    @classmethod
    def _listed(cls, given: object) -> object:
        return tuple(filter(None, given.split(","))) if isinstance(given, str) else given

    def ansattporten_of(self, utility: str) -> Ansattporten | None:
        """Return the utility's Ansattporten client, or None."""
        return next((each for each in self.ansattporten if each.utility == utility), None)

    def url_of(self, portal: Portal) -> str:
        """Return the portal's origin as browsers send it, without a trailing slash."""
        return (self.public_url if portal == "contractor" else self.operator_url).rstrip("/")


@lru_cache(maxsize=1)
def identity_settings() -> IdentitySettings:
    """Return this process's cached settings."""
    return IdentitySettings()


def default_inactivity() -> InactivityTimes:
    """Return the default account inactivity periods, for utilities that have not set their own."""
    found = identity_settings()
    return InactivityTimes(
        warn_days=found.inactive_warn_days,
        rest_days=found.inactive_rest_days,
        erase_days=found.inactive_erase_days,
    )
