"""Random passwords and keys of one instance, generated at first start and stored privately."""

import json
import secrets
from collections.abc import Callable, Mapping

from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from deploy.local.paths import DataFolder, write_private
from deploy.postgres.roles import DATABASES, owner_role
from deploy.rabbitmq.definitions import USERS


def _password() -> str:
    return secrets.token_hex(20)


def _private_key() -> str:
    """Generate an RSA private key in PEM format, as Vonage does for each application."""
    key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()


def generators() -> dict[str, Callable[[], str]]:
    """Return a generator function for each secret, by name.

    Passwords are hexadecimal, so they need no escaping in URLs.
    """
    made: dict[str, Callable[[], str]] = {"postgres/postgres": _password}
    for database in DATABASES:
        made[f"postgres/{database}"] = _password
        made[f"postgres/{owner_role(database)}"] = _password
    for user in USERS:
        made[f"rabbitmq/{user}"] = _password
    for service in (*DATABASES, "gateway"):
        made[f"hash/{service}"] = lambda: secrets.token_hex(32)
    made["rabbitmq-cookie"] = _password
    made["rabbitmq-operator"] = _password
    made["factors"] = lambda: secrets.token_hex(32)
    made["upload"] = lambda: secrets.token_hex(32)
    made["peers"] = lambda: secrets.token_hex(32)
    made["postgres/replicator"] = _password
    made["patroni"] = _password
    made["s3"] = _password
    made["grafana"] = _password
    made["imap"] = _password
    made["oidc"] = _password
    made["twilio-sid"] = lambda: "AC" + secrets.token_hex(16)
    made["twilio-token"] = lambda: secrets.token_hex(16)
    made["vonage-key"] = _private_key
    made["vonage-secret"] = lambda: secrets.token_hex(32)
    return made


def complete(known: Mapping[str, str]) -> dict[str, str]:
    """Return the known secrets plus any missing ones, so that older data folders still work."""
    return {name: known.get(name) or make() for name, make in generators().items()}


def open_secrets(data: DataFolder) -> dict[str, str]:
    """Read an instance's secrets, generating and storing any that are missing."""
    known = json.loads(data.secrets.read_text()) if data.secrets.exists() else {}
    whole = complete(known)
    if whole != known:
        write_private(data.secrets, json.dumps(whole, indent=2))
    return whole
