"""Settings of the gateway, read from its environment."""

from __future__ import annotations

import hashlib
from functools import lru_cache
from ipaddress import ip_network
from pathlib import Path
from typing import Annotated, Literal, Self

from pydantic import AfterValidator, BaseModel, Field, model_validator

from services.chassis.settings import ProcessSettings

Portal = Literal["contractor", "operator"]
_ROOT = Path(__file__).parent


def _networks(proxies: str) -> str:
    """Raises ValueError for what is no address or network: a `*` would let callers lie."""
    for proxy in filter(None, proxies.split(",")):
        ip_network(proxy.strip())
    return proxies


class TileService(BaseModel, frozen=True, extra="forbid"):
    """The background of maps: 256 px pictures in Web Mercator, fetched by people's browsers."""

    url: str = Field(default="", pattern=r"^(https?://[^\s/;,'\"]+/[^\s;,'\"]+)?$")
    """Has `{z}`, `{x}` and `{y}` in it; without one, maps have a plain grid."""
    credit: str = Field(default="", max_length=100)
    """Whose map it is, shown below it."""

    @model_validator(mode="after")
    def names_a_tile(self) -> Self:
        """Refuses an address that is the same for every tile."""
        if self.url and not all(part in self.url for part in ("{z}", "{x}", "{y}")):
            raise ValueError("The url of MAP_TILES must have {z}, {x} and {y} in it")
        return self

    @property
    def origin(self) -> str:
        """Scheme and host, which pages may load pictures from; empty without a service."""
        return "/".join(self.url.split("/")[:3])


class Watcher(BaseModel, frozen=True, extra="forbid"):
    """Somebody outside who alarms when this address is no longer asked for."""

    url: str = Field(default="", pattern=r"^(https?://\S+)?$")


class VonageSignature(BaseModel, frozen=True, extra="ignore"):
    """What proves the second telephone provider's webhooks; the rest of `VONAGE` is notify's."""

    signature_secret: str = ""


class GatewaySettings(ProcessSettings):
    """Where the gateway listens, how the world reaches it, and the keys it signs with."""

    port: int = 8000
    bind: str = "127.0.0.1"
    public_url: str = "http://localhost:8000"
    operator_url: str = "http://operator.localhost:8000"
    utility: str = "fjordby"
    """The utility at `public_url` and `operator_url`; of others identity knows the addresses."""
    trusted_proxies: Annotated[str, AfterValidator(_networks)] = ""
    """Comma-separated addresses or networks of the proxies in front: what they state of a caller
    (`X-Forwarded-For`, `-Proto`) is believed. Required in production, where without it everybody
    would be one caller and share one caller's limits.
    """
    build: str = ""
    """Identifies the release to browsers; derived from the code when empty."""
    upload_key: str = ""
    object_store: str = ""
    staging_dir: str = ""
    spool_dir: str = ""
    lifeline_dir: str = ""
    lifeline_phones: str = ""
    """Rung when the lifeline has been told of nobody."""
    duty_phone_shown: str = ""
    heartbeat: Watcher = Watcher()
    """JSON: `{"url": "https://..."}`, the address of a dead man's switch; `{}` for none."""
    twilio_account_sid: str = ""
    twilio_auth_token: str = ""
    twilio_base_url: str = ""
    """Of a stand-in; empty for Twilio itself."""
    vonage: VonageSignature = VonageSignature()
    """JSON, as notify reads it; `{}` when there is no second telephone provider."""
    addresses_url: str = "https://ws.geonorge.no/adresser/v1"
    addresses_seconds: float = Field(default=3.0, gt=0, le=3.0)
    """How long somebody who fills in a form waits for an address."""
    map_tiles: TileService = TileService()
    """JSON: `{"url": "https://.../{z}/{y}/{x}.png", "credit": "..."}`; `{}` for a plain grid."""
    strangers_reads_at_once: int = Field(default=120, gt=0)
    """Pages and answers one address may fetch without a session, before `a_minute` holds."""
    strangers_reads_a_minute: int = Field(default=30, gt=0)
    strangers_writes_at_once: int = Field(default=60, gt=0)
    """Logins, registrations and the like one address may send; emergencies have no limit."""
    strangers_writes_a_minute: int = Field(default=20, gt=0)
    firm_searches_a_minute: int = Field(default=30, gt=0)
    """Searches for firms from one address."""
    wrong_secrets_a_minute: int = Field(default=30, gt=0)
    """Sessions or keys that are none, tried from one address."""
    refusals_at_once: int = Field(default=20, gt=0)
    """Refusals a stranger's address is told without delay; further ones take four seconds."""
    refusals_a_minute: int = Field(default=5, gt=0)
    person_requests_a_minute: int = Field(default=600, gt=0)
    """Pages and answers for one person in all their sessions."""
    firm_requests_a_minute: int = Field(default=3000, gt=0)
    """The same for all people of a firm together."""
    key_requests_a_minute: int = Field(default=120, gt=0)
    """What one key of a firm's software may ask in the long run."""
    key_burst: int = Field(default=60, gt=0)
    """What it may ask at once."""
    drain_seconds: int = 25
    """How long requests under way may go on after SIGTERM."""

    @model_validator(mode="after")
    def knows_its_proxy(self) -> Self:
        """Refuses to start in production without `trusted_proxies`."""
        if self.environment == "production" and not self.trusted_proxies:
            raise ValueError("TRUSTED_PROXIES must name the TLS proxy in production")
        return self

    @property
    def build_id(self) -> str:
        """The same in every process of a release, another in the next."""
        return self.build or _fingerprint()


@lru_cache(maxsize=1)
def _fingerprint() -> str:
    digest = hashlib.sha256()
    for file in sorted(_ROOT.rglob("*")):
        if file.is_file() and "__pycache__" not in file.parts:
            digest.update(f"{file.relative_to(_ROOT)}\0".encode())
            digest.update(file.read_bytes())
    return digest.hexdigest()[:12]


@lru_cache(maxsize=1)
def gateway_settings() -> GatewaySettings:
    """The settings of this process, read once."""
    return GatewaySettings()
