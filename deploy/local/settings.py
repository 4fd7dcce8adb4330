"""The values of all settings in a local instance, and the environment of each process."""

import json
import os
from collections.abc import Mapping
from dataclasses import dataclass

from deploy.local.paths import DataFolder
from deploy.local.postgres_server import database_url
from deploy.local.processes import COMMON_SETTINGS, FIKS_IO, PROCESSES, SEED, TOOLS, Process
from deploy.local.rabbitmq_server import amqp_uri

# The only environment variables that child processes inherit, besides tracing's and Fiks IO's.
INHERITED = ("PATH", "HOME", "LANG", "TZ", "TMPDIR", "TERM", "CLOCK_OFFSET")
# Settings that the environment may replace, in the processes that have them.
OVERRIDABLE = (
    "ARCHIVE",
    "WEBHOOK_TARGETS",
    "TELEPHONY",
    "TRUSTED_PROXIES",
    "NEW_FORVALTNINGSLOV_FROM",
)

INTERNAL_PORTS = (
    "postgres",
    "rabbitmq",
    "rabbitmq-distribution",
    "epmd",
    "clamav",
    "smtp",
    "imap",
    *(f"metrics/{process.name}" for process in PROCESSES if not process.task),
)

# The demo utility's SSO provider, configured like Entra ID. Its secret is a separate setting.
FJORDBY_ID = {
    "utility": "fjordby",
    "name": "Fjordby ID",
    "issuer": "SANDBOX/oidc",
    "client_id": "entreprenorportalen",
    "roles_claim": "groups",
    "required_role": "va-ansatt",
    "roles": {
        "va-saksbehandler": ["caseworker"],
        "va-godkjenner": ["caseworker", "approver"],
        "va-vakt": ["duty_officer"],
        "va-administrator": ["administrator"],
    },
    "trusted_amr": ["mfa"],
}

VALUES = {
    "ENVIRONMENT": "sandbox",
    "SERVICE": "{service}",
    "LOG_FORMAT": "{log_format}",
    "PUBLIC_URL": "http://localhost:{port}",
    "OPERATOR_URL": "http://operator.localhost:{port}",
    "UTILITY": "fjordby",
    "SANDBOX_URL": "http://127.0.0.1:{sandbox_port}",
    "PORT": "{port}",
    "SANDBOX_PORT": "{sandbox_port}",
    "BIND": "127.0.0.1",
    "METRICS_PORT": "{metrics_port}",
    "METRICS_HOST": "127.0.0.1",
    "TOKEN_PUBLIC_KEYS": "{data}/keys/token-public.json",
    "TOKEN_PRIVATE_KEYS": "{data}/keys/token-private.json",
    "SEAL_PUBLIC_KEY": "{data}/keys/seal-public.key",
    "SEAL_PRIVATE_KEY": "{data}/keys/seal-private.key",
    "HASH_KEY": "{hash_key}",
    "FACTOR_KEYS": "{factor_keys}",
    "UPLOAD_KEY": "{upload}",
    "OBJECT_STORE": "folder:{data}/objects",
    "STAGING_DIR": "{data}/staging",
    "ARCHIVE": "folder:{data}/archive",
    "VIRUS_SCANNER": "127.0.0.1:{scanner_port}",
    "SPOOL_DIR": "{data}/spool",
    "LIFELINE_DIR": "{data}/lifeline",
    "LIFELINE_PHONES": "+4799900001",
    "DUTY_PHONE_SHOWN": "+4712345678",
    "HEARTBEAT": '{{"url": "http://127.0.0.1:{sandbox_port}/hjerteslag"}}',
    "TEST_ALARMS": "{{}}",
    "NOTICE_LISTS": '{{"fjordby":["driftsvarsel@lister.example"]}}',
    "WEBHOOK_TARGETS": '{{"firms": ["http://127.0.0.1:{sandbox_port}"], '
    '"utility": ["http://127.0.0.1:{sandbox_port}"]}}',
    "TELEPHONY": "sms_and_calls",
    "NEW_FORVALTNINGSLOV_FROM": "",
    "TWILIO_BASE_URL": "http://127.0.0.1:{sandbox_port}",
    "TWILIO_ACCOUNT_SID": "{twilio_sid}",
    "TWILIO_AUTH_TOKEN": "{twilio_token}",
    "TWILIO_FROM": "+4759440000",
    "VONAGE": '{{"url": "http://127.0.0.1:{sandbox_port}", "number": "+4759440001", '
    '"application_id": "entreprenorportalen", "private_key": {vonage_key}, '
    '"signature_secret": "{vonage_secret}"}}',
    "SVEVE": "{{}}",
    "TEXTS_FROM_HOUR": "0",
    "TEXTS_UNTIL_HOUR": "24",
    "TEXTS_A_MINUTE": "0",
    "TEXT_PRICE_ORE": "79",
    "SMTP_HOST": "127.0.0.1",
    "SMTP_PORT": "{smtp_port}",
    "SMTP_TLS": "auto",
    "SMTP_CONNECTIONS": "3",
    "MAIL_OAUTH": "{{}}",
    "MAIL_CA": "",
    "SMTP_USER": "",
    "SMTP_PASSWORD": "",
    "MAIL_FROM": "entreprenorportalen@vann.example",
    "INBOX": '{{"host": "127.0.0.1", "port": {imap_port}, "user": "entreprenorportalen", '
    '"password": "{imap_password}", "encrypted": false, "subaddresses": true, "poll_seconds": 2}}',
    "REGISTRY_URL": "http://127.0.0.1:{sandbox_port}/enhetsregisteret/api",
    "ADDRESSES_URL": "http://127.0.0.1:{sandbox_port}/adresser/v1",
    "MAP_TILES": '{{"url": "http://127.0.0.1:{sandbox_port}/kart/{{z}}/{{x}}/{{y}}.svg", '
    '"credit": "Oppdiktet kart"}}',
    "SANDBOX_DIR": "{data}/sandbox",
    "SENDS_PER_NUMBER_TEN_MINUTES": "200",
    "SENDS_PER_NUMBER_DAY": "2000",
    "SENDS_PER_ADDRESS_HOUR": "2000",
    "SENDS_DAY": "100000",
    "SENDS_DAY_BEFORE_PASSWORD": "100000",
    "OIDC_SANDBOX_SECRET": "{oidc}",
    "OIDC_CLIENT_SECRETS": '{{"fjordby": "{oidc}"}}',
    "OIDC_PROVIDERS": json.dumps([FJORDBY_ID])
    .replace("{", "{{")
    .replace("}", "}}")
    .replace("SANDBOX", "http://127.0.0.1:{sandbox_port}"),
    "ANSATTPORTEN": '[{{"utility": "fjordby", "client_id": "entreprenorportalen-ansattporten", '
    '"client_secret": "{oidc}", "issuer": "http://127.0.0.1:{sandbox_port}/ansattporten", '
    '"resource": "urn:altinn:resource:fjordby-entreprenorportalen"}}]',
    "TRUSTED_PROXIES": "",
    "STRANGERS_READS_AT_ONCE": "60000",
    "STRANGERS_READS_A_MINUTE": "60000",
    "STRANGERS_WRITES_AT_ONCE": "60000",
    "STRANGERS_WRITES_A_MINUTE": "60000",
    "REFUSALS_AT_ONCE": "60000",
    "REFUSALS_A_MINUTE": "60000",
    "WRONG_SECRETS_A_MINUTE": "60000",
    "PERSON_REQUESTS_A_MINUTE": "60000",
    "FIRM_REQUESTS_A_MINUTE": "60000",
    "INVITATIONS_DAY": "5000",
    "DATA": "{data}",
    "DEMO_ACCOUNTS": "{data}/demo-accounts.txt",
    "DATABASE_URL": "{database_url}",
    "OWNER_DATABASE_URL": "{owner_database_url}",
    "SUPERUSER_URL": "{superuser_url}",
    "BACKUPS": "{data}/backups",
    "AMQP_URI": "{amqp_uri}",
    **dict.fromkeys(FIKS_IO, ""),
}

# Migrations receive the owner's URL under the usual name, DATABASE_URL.
ALIASES = {"OWNER_DATABASE_URL": "DATABASE_URL"}


@dataclass(frozen=True)
class Instance:
    """The data folder, ports and secrets of one local instance.

    `broker` is the URL of an external broker that replaces the private RabbitMQ node.
    `servers_host` is the address of the broker and the database.
    """

    data: DataFolder
    port: int
    sandbox_port: int
    ports: dict[str, int]
    secrets: dict[str, str]
    broker: str | None = None
    log_format: str = "pretty"
    servers_host: str = "127.0.0.1"
    has_demo: bool = True

    @property
    def public_url(self) -> str:
        return f"http://localhost:{self.port}"

    @property
    def operator_url(self) -> str:
        return f"http://operator.localhost:{self.port}"

    @property
    def sandbox_url(self) -> str:
        return f"http://127.0.0.1:{self.sandbox_port}"

    def amqp_uri(self, user: str) -> str:
        return self.broker or amqp_uri(
            self.ports["rabbitmq"], self.secrets, user, self.servers_host
        )

    def database_url(self, service: str, *, owner: bool = False) -> str:
        return database_url(
            self.ports["postgres"], self.secrets, service, owner=owner, host=self.servers_host
        )

    @property
    def superuser_url(self) -> str:
        password = self.secrets["postgres/postgres"]
        address = f"{self.servers_host}:{self.ports['postgres']}"
        return f"postgresql+psycopg2://postgres:{password}@{address}/postgres"

    def metrics_port(self, process: Process) -> int | None:
        """Return the port of the process's metrics endpoint, or None for a one-off task."""
        return self.ports.get(f"metrics/{process.name}")


def environment(
    process: Process, instance: Instance, inherited: tuple[str, ...] = INHERITED
) -> dict[str, str]:
    """Build a process's environment from its declared settings and the inherited variables."""
    facts = _placeholders(process, instance)
    names = [*COMMON_SETTINGS, *process.settings, *(["AMQP_URI"] if process.broker else [])]
    if facts["metrics_port"] == "None":
        names.remove("METRICS_PORT")
    values = {ALIASES.get(name, name): VALUES[name].format_map(facts) for name in names}
    passed_on = {name: os.environ[name] for name in inherited if name in os.environ}
    if not instance.has_demo and "OIDC_PROVIDERS" in values:
        values["OIDC_PROVIDERS"] = "[]"
    if inherited:
        passed_on |= tracing_settings(os.environ, process)
        values |= {name: os.environ.get(name, "") for name in FIKS_IO if name in values}
        for name in OVERRIDABLE:
            if name in values and os.environ.get(name):
                values[name] = os.environ[name]
        if values["TELEPHONY"] != "sms_and_calls" and "SVEVE" in values:
            values |= _without_calls(process, instance, values["TELEPHONY"])
    return {**passed_on, "PYTHONUNBUFFERED": "1", "PROCESS": process.name, **values}


def _without_calls(process: Process, instance: Instance, telephony: str) -> dict[str, str]:
    """Return the settings that replace Twilio and Vonage with the sandbox's Sveve, or nothing."""
    secret = instance.secrets["twilio-token"]
    sveve = {
        "url": instance.sandbox_url,
        "user": "portal",
        "password": secret,
        "report_secret": secret,
    }
    unused = {"TWILIO_ACCOUNT_SID": "", "TWILIO_AUTH_TOKEN": "", "TWILIO_FROM": "", "VONAGE": "{}"}
    return {
        "SVEVE": json.dumps(sveve if telephony == "sms" else {}),
        **({} if process.name == "sandbox" else unused),
    }


def is_tracing_setting(name: str) -> bool:
    """Return whether this `OTEL_*` variable can be shared; each process has its own name."""
    return name.startswith("OTEL_") and name != "OTEL_SERVICE_NAME"


def tracing_settings(given: Mapping[str, str], process: Process) -> dict[str, str]:
    """Return the `OTEL_*` variables for a process. One-off tasks record no spans, so get none."""
    if process.task or process in TOOLS:
        return {}
    return {name: value for name, value in given.items() if is_tracing_setting(name) and value}


def every_environment(instance: Instance) -> dict[str, dict[str, str]]:
    """Return the environment of every process, for running one manually."""
    return {process.name: environment(process, instance) for process in (*PROCESSES, SEED, *TOOLS)}


def _placeholders(process: Process, instance: Instance) -> dict[str, str]:
    has_database = process.service in ("identity", "cases", "documents", "notify")
    return {
        "service": process.service,
        "data": str(instance.data.root),
        "port": str(instance.port),
        "sandbox_port": str(instance.sandbox_port),
        "smtp_port": str(instance.ports["smtp"]),
        "imap_port": str(instance.ports["imap"]),
        "imap_password": instance.secrets["imap"],
        "scanner_port": str(instance.ports["clamav"]),
        "metrics_port": str(instance.metrics_port(process)),
        "log_format": instance.log_format,
        "hash_key": instance.secrets.get(f"hash/{process.service}", ""),
        "factor_keys": instance.secrets["factors"],
        "upload": instance.secrets["upload"],
        "oidc": instance.secrets["oidc"],
        "twilio_sid": instance.secrets["twilio-sid"],
        "twilio_token": instance.secrets["twilio-token"],
        "vonage_key": json.dumps(instance.secrets["vonage-key"]),
        "vonage_secret": instance.secrets["vonage-secret"],
        "amqp_uri": instance.amqp_uri(process.broker) if process.broker else "",
        "superuser_url": instance.superuser_url,
        "database_url": instance.database_url(process.service) if has_database else "",
        "owner_database_url": instance.database_url(process.service, owner=True)
        if has_database
        else "",
    }
