"""The sandbox's settings, read from environment variables."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit


class SettingsMissing(Exception):
    """A required environment variable is missing or invalid."""


@dataclass(frozen=True, kw_only=True)
class Vonage:
    """The credentials of the portal's Vonage application. Real Vonage has only the public key."""

    application_id: str
    private_key: str
    signature_secret: str
    number: str


@dataclass(frozen=True, kw_only=True)
class Inbox:
    """The portal's IMAP account."""

    port: int
    user: str
    password: str


@dataclass(frozen=True, kw_only=True)
class Settings:
    """The sandbox's addresses and the credentials shared with the portal. Port 0 means any."""

    account_sid: str
    auth_token: str
    host: str = "127.0.0.1"
    port: int = 8025
    names: frozenset[str] = frozenset()
    """Accepted host names besides loopback, such as that of `SANDBOX_URL` in a container."""
    smtp_host: str = "127.0.0.1"
    smtp_port: int = 1025
    inbox: Inbox | None = None
    """The portal's IMAP account, or None if it has no mailbox."""
    portal_url: str = "http://localhost:8000"
    portal_number: str = "+4759440000"
    """The portal's phone number, which receives replies from phones that have no earlier SMS."""
    utility: str = "fjordby"
    """The utility whose duty number ``portal_number`` is."""
    vonage: Vonage | None = None
    """The Vonage credentials, or None if the portal uses only Twilio."""
    sveve: Mapping[str, str] | None = None
    """The portal's `SVEVE` setting, if it has an account there."""
    operator_url: str = "http://operator.localhost:8000"
    """The base URL to which the SSO provider redirects after login."""
    oidc_client: str = "entreprenorportalen"
    oidc_secret: str = ""
    """The portal's OpenID Connect client secret."""
    folder: Path | None = None
    archive_folder: Path | None = None
    """The folder to which the portal writes archive messages. Importing also needs `folder`."""
    metrics_host: str = "127.0.0.1"
    metrics_port: int | None = None


def from_environment(env: Mapping[str, str]) -> Settings:
    """Read the settings. Raises `SettingsMissing` with a one-line explanation."""
    url = urlsplit(env.get("SANDBOX_URL", ""))
    metrics_port = env.get("METRICS_PORT")
    folder = env.get("SANDBOX_DIR") or env.get("DATA_SANDBOX")
    transport, _, archive = env.get("ARCHIVE", "").partition(":")
    return Settings(
        account_sid=_required(env, "TWILIO_ACCOUNT_SID"),
        auth_token=_required(env, "TWILIO_AUTH_TOKEN"),
        host=env.get("SANDBOX_BIND", "127.0.0.1"),
        port=_port(env, "SANDBOX_PORT", url.port or _port(env, "PORT", 8000) + 25),
        names=frozenset({url.hostname} if url.hostname else ()),
        smtp_host=env.get("SMTP_HOST", "127.0.0.1"),
        smtp_port=_port(env, "SMTP_PORT", 1025),
        inbox=_inbox(env.get("INBOX") or "{}"),
        portal_url=env.get("PUBLIC_URL", "http://localhost:8000").rstrip("/"),
        portal_number=env.get("TWILIO_FROM", Settings.portal_number),
        utility=env.get("UTILITY", Settings.utility),
        sveve=json.loads(env.get("SVEVE") or "{}") or None,
        vonage=_vonage(env.get("VONAGE") or "{}"),
        operator_url=env.get("OPERATOR_URL", "http://operator.localhost:8000").rstrip("/"),
        oidc_secret=env.get("OIDC_SANDBOX_SECRET", ""),
        folder=Path(folder) if folder else None,
        archive_folder=Path(archive) if transport == "folder" else None,
        metrics_host=env.get("METRICS_HOST", "127.0.0.1"),
        metrics_port=_port(env, "METRICS_PORT", 0) if metrics_port else None,
    )


def _inbox(text: str) -> Inbox | None:
    account = json.loads(text)
    if not account:
        return None
    return Inbox(port=account["port"], user=account["user"], password=account["password"])


def _vonage(text: str) -> Vonage | None:
    account = json.loads(text)
    account.pop("url", None)
    return Vonage(**account) if account else None


def _required(env: Mapping[str, str], name: str) -> str:
    value = env.get(name, "")
    if not value:
        raise SettingsMissing(f"set {name}: the portal and the sandbox share it")
    return value


def _port(env: Mapping[str, str], name: str, otherwise: int) -> int:
    text = env.get(name) or str(otherwise)
    if not text.isdecimal() or int(text) > 65_535:
        raise SettingsMissing(f"{name} is not a port number: {text}")
    return int(text)
