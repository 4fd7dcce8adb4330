"""Settings every service process reads from its environment."""

from __future__ import annotations

from datetime import date
from functools import lru_cache
from typing import Annotated, Literal

from pydantic import BeforeValidator
from pydantic_settings import BaseSettings, SettingsConfigDict

from services.chassis.messages.modules import Telephony


class ProcessSettings(BaseSettings):
    """The settings of one process: its broker user, database role and keys.

    A process gets only the secrets it needs, so most are empty in most processes.
    """

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    environment: Literal["sandbox", "production"] = "production"
    """`production` or `sandbox`. Demo data, `CLOCK_OFFSET` and `FAULT_POINT` work only in
    `sandbox`.
    """
    service: str = ""
    """Name of the service, used in audit entries, traces and database sessions."""
    amqp_uri: str = ""
    """RabbitMQ URL with this process's own broker user."""
    broker_clustered: bool = False
    """Set it for the topology task, the gateways and the lifelines if RabbitMQ has several nodes.
    The RPC queues and each replica's event queue then become quorum queues, which survive the loss
    of a node but write every message to disk.
    """
    database_url: str = ""
    """SQLAlchemy URL of the service's own PostgreSQL database."""
    metrics_port: int = 0
    """Port of `/metrics`, `/healthz` and `/readyz`; 0 serves none."""
    metrics_host: str = "127.0.0.1"
    """Address that the metrics port binds to."""
    log_format: Literal["json", "pretty"] = "json"
    """`json` or `pretty`."""
    token_public_keys: str = ""
    """Path of the file with the public keys that verify service tokens."""
    seal_public_key: str = ""
    """Path of the public key that encrypts codes and links in events for notify."""
    hash_key: str = ""
    """Secret HMAC key for stored hashes of codes and tokens; each service has its own."""
    telephony: Telephony = "sms_and_calls"
    """What the site's telephone providers offer: `sms_and_calls`, `sms` or `none`. In production
    it is derived from `site.env`. The duty centre needs calls. Without SMS, a user who needs a
    second factor sets up an authenticator app.
    """
    new_forvaltningslov_from: Annotated[date | None, BeforeValidator(lambda x: x or None)] = None
    """The day on which forvaltningsloven of 2025 enters into force, such as `2028-01-01`. From then
    on, letters and pages cite its sections. Empty means that they cite the act of 1967.
    """
    workers: int = 16
    """RPC calls that one service process handles concurrently."""
    handlers: int = 4
    """Events that one service process handles concurrently from each of its two queues."""
    run_relay: bool = False
    """Whether a service runs its own outbox relay, as a child process that is restarted if it ends
    or hangs. A small site sets it.
    """
    inbox_attempts: int = 6
    """Attempts before a failing event is parked for an administrator to replay."""
    inbox_first_delay: float = 0.5
    """Seconds before an event's first retry. Each further delay is four times longer, up to 120."""
    fault_point: str = ""
    """`NAME:FILE`, for crash tests. If the file exists, the process deletes it and kills itself at
    the named point.
    """

    @property
    def has_sms(self) -> bool:
        """Whether the site has an SMS provider."""
        return self.telephony != "none"


@lru_cache(maxsize=1)
def settings() -> ProcessSettings:
    """Return this process's settings, which are read once."""
    return ProcessSettings()
