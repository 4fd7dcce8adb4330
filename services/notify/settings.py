"""Settings of notify and of the lifeline."""

from __future__ import annotations

from functools import lru_cache
from typing import Annotated, Literal

from pydantic import AfterValidator, BaseModel, Field, SecretStr
from pydantic_settings import BaseSettings, SettingsConfigDict

from services.chassis.outbound import normalise_origin
from services.notify.delivery.rules.text_pace import TextPace
from services.notify.incidents.rules.weekly_test import WeeklyTest

IMPLICIT_TLS_PORT = 465
EXCHANGE_A_MINUTE = 30
"""The SMTP port that uses implicit TLS (RFC 8314)."""
Origin = Annotated[str, AfterValidator(normalise_origin)]


class Addresses(BaseSettings):
    """The portals' base URLs, from which links and callback URLs are built."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    public_url: str = "http://localhost:8000"
    operator_url: str = "http://operator.localhost:8000"


class TwilioSettings(BaseSettings):
    """The account at Twilio, the primary telephony provider."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    twilio_base_url: str = ""
    """URL of a Twilio stand-in. If empty, Twilio itself is used."""
    twilio_account_sid: str = ""
    """Twilio account SID. If empty, Twilio is not used."""
    twilio_auth_token: SecretStr = SecretStr("")
    """Twilio auth token; also verifies Twilio's webhooks."""
    twilio_from: str = ""
    """Twilio number that SMS and calls come from."""


class VonageAccount(BaseModel, frozen=True, extra="forbid", hide_input_in_errors=True):
    """The application at Vonage, the secondary telephony provider."""

    url: str = "https://api.nexmo.com"
    """Base URL of the Vonage API."""
    application_id: str = ""
    """Application id. If empty, Vonage is not used."""
    private_key: SecretStr = SecretStr("")
    """The application's private key as PEM, with `\\n` for line breaks."""
    signature_secret: SecretStr = SecretStr("")
    """Verifies Vonage's signed webhooks."""
    number: str = ""
    """Vonage number that SMS and calls come from."""


class SecondTelephone(BaseSettings):
    """The `VONAGE` setting: one line of JSON, or `{}` for no secondary provider."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    vonage: VonageAccount = VonageAccount()
    """Second telephone provider, used when Twilio does not accept an SMS or a call."""


class SveveAccount(BaseModel, frozen=True, extra="forbid", hide_input_in_errors=True):
    """The account at Sveve, a Norwegian SMS provider."""

    url: str = "https://sveve.no"
    """Base URL of the Sveve API."""
    user: str = ""
    """User name. If empty, Sveve is not used."""
    password: SecretStr = SecretStr("")
    """API password."""
    sender: str = Field("", pattern=r"^[A-Za-z0-9 ]{0,11}$")
    """Sender shown on the phone: up to 11 letters (a-z) and digits. Empty for Sveve's default."""
    report_secret: SecretStr = SecretStr("")
    """Random last part of the URL for delivery reports, which Sveve does not sign."""


class SveveSettings(BaseSettings):
    """The `SVEVE` setting: one line of JSON, or `{}` for none."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    sveve: SveveAccount = SveveAccount()
    """SMS provider that places no calls. A first attempt normally tries it after Twilio and Vonage,
    if they are set; retries rotate the order.
    """


class OAuthClient(BaseModel, frozen=True, extra="forbid", hide_input_in_errors=True):
    """An application that gets tokens with the client credentials grant."""

    token_url: str = Field("", pattern=r"^(https://[\w.-]+(:\d{1,5})?/[!-~]*)?$")
    """Token endpoint, such as `https://login.microsoftonline.com/TENANT/oauth2/v2.0/token`. If
    empty, OAuth is not used.
    """
    client_id: str = ""
    """Application (client) id."""
    client_secret: SecretStr = SecretStr("")
    """Value of the client secret."""
    scope: str = "https://outlook.office365.com/.default"
    """Scope to request."""


class MailSettings(BaseSettings):
    """The mail server. In production the connection is always encrypted and verified."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    environment: Literal["sandbox", "production"] = "production"
    smtp_host: str = "127.0.0.1"
    """Outgoing mail server."""
    smtp_port: int = 25
    """Port of the mail server."""
    smtp_tls: Literal["auto", "starttls", "implicit"] = "auto"
    """`starttls`, `implicit`, or `auto`: implicit TLS on port 465 and STARTTLS on any other."""
    smtp_connections: int = Field(default=3, ge=1)
    """Connections that each notify replica opens to the mail server. Microsoft 365 allows 3 in
    total, so use 1 with two or three replicas.
    """
    alert_mails_a_minute: int | None = Field(default=None, ge=0)
    """Alerts to residents by mail per minute; 0 for as fast as the server accepts them. If unset,
    it is 30 for `smtp.office365.com`, and 0 for any other server.
    """
    smtp_user: str = ""
    """SMTP user; empty if the server needs no login."""
    smtp_password: SecretStr = SecretStr("")
    """SMTP password; empty for OAuth, or if the server needs no login."""
    mail_from: str = ""
    """Sender address of the portal's mail. `ALARMS_SMTP` can name another for alarms."""
    mail_oauth: OAuthClient = OAuthClient()
    """OAuth client for SMTP and IMAP (XOAUTH2). Each uses it if its own password is empty."""
    mail_ca: str = ""
    """Private certificate authorities to trust for mail besides the system's, as PEM with `\\n` for
    line breaks.
    """

    @property
    def encryption(self) -> Literal["starttls", "implicit", "none"]:
        """How SMTP is encrypted. Only the sandbox's mail server has no TLS."""
        if self.smtp_tls != "auto":
            return self.smtp_tls
        if self.smtp_port == IMPLICIT_TLS_PORT:
            return "implicit"
        return "starttls" if self.environment == "production" else "none"

    def uses_oauth(self, password: SecretStr) -> bool:
        """Whether the login that has this password uses a token instead."""
        return bool(self.mail_oauth.token_url) and not password.get_secret_value()


class MailboxAccount(BaseModel, frozen=True, extra="forbid", hide_input_in_errors=True):
    """The IMAP mailbox that receives mail to `MAIL_FROM`."""

    host: str = ""
    """IMAP server. If empty, no mailbox is read."""
    port: int = 993
    """IMAP port."""
    user: str = ""
    """IMAP user."""
    password: SecretStr = SecretStr("")
    """IMAP password; empty for OAuth."""
    encrypted: bool = True
    """Whether TLS starts at once (port 993). If false, production requires STARTTLS (port 143)."""
    subaddresses: bool = False
    """Whether the mailbox also receives `name+anything@` (RFC 5233). Required for replies by mail.
    """
    poll_seconds: float = Field(60, ge=1, le=3600)
    """Seconds between checks of the mailbox."""


class Mailbox(BaseSettings):
    """The `INBOX` setting: one line of JSON, or `{}` for no mailbox."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    inbox: MailboxAccount = MailboxAccount()
    """IMAP mailbox of `MAIL_FROM`, read for bounces and replies. Processed mail is deleted.
    Other mail is flagged, and the administrators are notified.
    """


class TextHours(BaseSettings):
    """The default hours, in Oslo time, during which non-urgent SMS are sent."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    texts_from_hour: int = Field(7, ge=0, le=23)
    """Hour (Oslo time) from which non-urgent SMS are sent."""
    texts_until_hour: int = Field(21, ge=1, le=24)
    """Hour (Oslo time) from which non-urgent SMS wait until morning, except some about account
    security, duty, emergency reports and public notices. A user's own quiet hours replace this and
    `TEXTS_FROM_HOUR`.
    """


class TextRate(BaseSettings):
    """The rate limit of non-urgent SMS."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    texts_a_minute: int = Field(180, ge=0)
    """SMS per minute, for all notify replicas together; 0 for no limit. One of over three segments
    counts as more. Codes and emergency paging are exempt, and so find a short queue at the
    provider. Alerts to residents are limited, even urgent ones.
    """


class TextPrice(BaseSettings):
    """The price of an SMS."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    text_price_ore: int = Field(0, ge=0)
    """Price of one SMS segment in øre, shown to staff; 0 if unknown."""


class WeeklyTests(BaseSettings):
    """The weekly test of the emergency alarm."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    test_alarms: dict[str, WeeklyTest] = {}
    """Time of each utility's weekly test alarm, as JSON: `{"fjordby": {"weekday": 2, "hour": 10}}`.
    Monday is 1, and hours are Oslo time.
    """


class NoticeLists(BaseSettings):
    """External recipients of public notices."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    notice_lists: dict[str, list[str]] = {}
    """Mailing lists or mail-to-SMS services that receive each utility's public notices, as JSON:
    `{"fjordby": ["driftsvarsel@lister.example"]}`.
    """


class AllowedTargets(BaseModel, frozen=True, extra="forbid", hide_input_in_errors=True):
    """Webhook receivers that need not be public HTTPS addresses."""

    utility: tuple[Origin, ...] = ()
    """Origins for the utilities' own webhooks and WMS layers, such as
    `https://gis.intern.example:8443`. Scheme, host and port must match exactly.
    """
    firms: tuple[Origin, ...] = ()
    """Origins for firms' webhooks. Every firm can then send requests to any path there."""
    ca: str = ""
    """Private certificate authorities to trust for these origins, as PEM with `\\n` for line
    breaks.
    """


class WebhookSettings(BaseSettings):
    """The `WEBHOOK_TARGETS` setting: one line of JSON, or `{}` for public addresses only."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    webhook_targets: AllowedTargets = AllowedTargets()
    """Webhook receivers that are allowed besides public HTTPS addresses on port 443."""


class SealSettings(BaseSettings):
    """The private key that decrypts secrets in events. Only notify has it."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    seal_private_key: str = ""
    """Path of the private key that decrypts codes and links in events."""


@lru_cache(maxsize=1)
def addresses() -> Addresses:
    """Return the portals' base URLs (cached)."""
    return Addresses()


@lru_cache(maxsize=1)
def twilio_settings() -> TwilioSettings:
    """Return the Twilio settings (cached)."""
    return TwilioSettings()


@lru_cache(maxsize=1)
def vonage_account() -> VonageAccount | None:
    """Return the Vonage account, or None if it is not configured (cached)."""
    account = SecondTelephone().vonage
    return account if account.application_id else None


def sveve_account() -> SveveAccount | None:
    """Return the Sveve account, or None if it is not configured."""
    account = SveveSettings().sveve
    return account if account.user else None


@lru_cache(maxsize=1)
def mail_settings() -> MailSettings:
    """Return the mail settings (cached)."""
    return MailSettings()


@lru_cache(maxsize=1)
def mailbox() -> MailboxAccount | None:
    """Return the IMAP account, or None if it is not configured (cached)."""
    account = Mailbox().inbox
    return account if account.host else None


@lru_cache(maxsize=1)
def text_hours() -> TextHours:
    """Return the default hours for non-urgent SMS (cached)."""
    return TextHours()


@lru_cache(maxsize=1)
def text_pace() -> TextPace:
    """Return the process's rate limiter for non-urgent SMS."""
    return TextPace(TextRate().texts_a_minute)


def mails_a_minute() -> int:
    """Return the limit on alerts by mail; 0 for none."""
    mail = mail_settings()
    documented = EXCHANGE_A_MINUTE if mail.smtp_host.lower() == "smtp.office365.com" else 0
    return documented if mail.alert_mails_a_minute is None else mail.alert_mails_a_minute


@lru_cache(maxsize=1)
def text_price_ore() -> int:
    """Return the price of one SMS in øre (cached)."""
    return TextPrice().text_price_ore


@lru_cache(maxsize=1)
def weekly_tests() -> dict[str, WeeklyTest]:
    """Return the schedule of weekly test alarms, by utility (cached)."""
    return WeeklyTests().test_alarms


@lru_cache(maxsize=1)
def _notice_lists() -> dict[str, list[str]]:
    return NoticeLists().notice_lists


def notice_lists(utility: str) -> list[str]:
    """Return the addresses of the utility's mailing lists for public notices."""
    return _notice_lists().get(utility, [])


@lru_cache(maxsize=1)
def seal_settings() -> SealSettings:
    """Return the settings for decrypting secrets (cached)."""
    return SealSettings()


@lru_cache(maxsize=1)
def allowed_targets() -> AllowedTargets:
    """Return the operator's allow-list of webhook receivers (cached)."""
    return WebhookSettings().webhook_targets
