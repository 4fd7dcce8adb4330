"""Settings of notify and of the lifeline."""

from __future__ import annotations

from functools import lru_cache
from typing import Literal

from pydantic import BaseModel, Field, SecretStr
from pydantic_settings import BaseSettings, SettingsConfigDict

from services.notify.domain.weekly_test import WeeklyTest


class Addresses(BaseSettings):
    """Where the portals are; links and callbacks are built from them."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    public_url: str = "http://localhost:8000"
    operator_url: str = "http://operator.localhost:8000"


class TwilioSettings(BaseSettings):
    """The account at the usual telephone provider; the base address is empty for the real one."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    twilio_base_url: str = ""
    twilio_account_sid: str = ""
    twilio_auth_token: SecretStr = SecretStr("")
    twilio_from: str = ""


class VonageAccount(BaseModel, frozen=True, extra="forbid", hide_input_in_errors=True):
    """The application at the second telephone provider, as its dashboard shows it."""

    url: str = "https://api.nexmo.com"
    application_id: str = ""
    """Empty: there is no second provider."""
    private_key: SecretStr = SecretStr("")
    """PEM; proves us there."""
    signature_secret: SecretStr = SecretStr("")
    """Proves its callbacks here."""
    number: str = ""
    """Whom people see calling and writing."""


class SecondTelephone(BaseSettings):
    """`VONAGE`: a line of JSON, `{}` for none."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    vonage: VonageAccount = VonageAccount()


class MailSettings(BaseSettings):
    """The mail server. In production the connection is always encrypted (STARTTLS)."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    environment: Literal["sandbox", "production"] = "production"
    smtp_host: str = "127.0.0.1"
    smtp_port: int = 25
    smtp_user: str = ""
    smtp_password: SecretStr = SecretStr("")
    mail_from: str = ""


class MailboxAccount(BaseModel, frozen=True, extra="forbid", hide_input_in_errors=True):
    """Where mail to `MAIL_FROM` arrives."""

    host: str = ""
    """Empty: nobody reads it."""
    port: int = 993
    user: str = ""
    password: SecretStr = SecretStr("")
    encrypted: bool = True
    subaddresses: bool = False
    """Mail to `name+anything@` arrives there too (RFC 5233): answers come onto their case."""
    poll_seconds: float = Field(60, ge=1, le=3600)


class Mailbox(BaseSettings):
    """`INBOX`: a line of JSON, `{}` for none."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    inbox: MailboxAccount = MailboxAccount()


class TextHours(BaseSettings):
    """Hours on Oslo's clocks between which a text that is not urgent is sent."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    texts_from_hour: int = Field(7, ge=0, le=23)
    texts_until_hour: int = Field(21, ge=1, le=24)


class TextPrice(BaseSettings):
    """What a text costs, in øre; shown to those who look at messages. 0: it is not known."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    text_price_ore: int = Field(0, ge=0)


class WeeklyTests(BaseSettings):
    """When each utility's alarm is tried, by its code: `{"fjordby": {"weekday": 2, "hour": 10}}`.

    1 is Monday; the hour is Oslo's.
    """

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    test_alarms: dict[str, WeeklyTest] = {}


class NoticeLists(BaseSettings):
    """Where each utility's own lists take public notices, by its code: a mailing list, or a service
    that turns mail into texts. `{"fjordby": ["driftsvarsel@lister.example"]}`
    """

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    notice_lists: dict[str, list[str]] = {}


class SealSettings(BaseSettings):
    """The private half that opens secrets, held by notify alone."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    seal_private_key: str = ""


@lru_cache(maxsize=1)
def addresses() -> Addresses:
    """Read once."""
    return Addresses()


@lru_cache(maxsize=1)
def twilio_settings() -> TwilioSettings:
    """Read once."""
    return TwilioSettings()


@lru_cache(maxsize=1)
def vonage_account() -> VonageAccount | None:
    """Read once."""
    account = SecondTelephone().vonage
    return account if account.application_id else None


@lru_cache(maxsize=1)
def mail_settings() -> MailSettings:
    """Read once."""
    return MailSettings()


@lru_cache(maxsize=1)
def mailbox() -> MailboxAccount | None:
    """Read once."""
    account = Mailbox().inbox
    return account if account.host else None


@lru_cache(maxsize=1)
def text_hours() -> TextHours:
    """Read once."""
    return TextHours()


@lru_cache(maxsize=1)
def text_price_ore() -> int:
    """Read once."""
    return TextPrice().text_price_ore


@lru_cache(maxsize=1)
def weekly_tests() -> dict[str, WeeklyTest]:
    """Read once."""
    return WeeklyTests().test_alarms


@lru_cache(maxsize=1)
def _notice_lists() -> dict[str, list[str]]:
    return NoticeLists().notice_lists


def notice_lists(utility: str) -> list[str]:
    """Addresses of the utility's lists."""
    return _notice_lists().get(utility, [])


@lru_cache(maxsize=1)
def seal_settings() -> SealSettings:
    """Read once."""
    return SealSettings()
