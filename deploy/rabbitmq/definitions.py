"""RabbitMQ users and their least-privilege permissions.

The `topology` user declares queues and exchanges before any service starts; services cannot create
any. On the RPC exchange, topic permissions also restrict routing keys: only the gateway can call a
service, and a service can only reply to the gateway.
"""

import base64
import hashlib
import os
from dataclasses import dataclass
from typing import Any

SERVICES = ("identity", "cases", "documents", "notify")
CALLS = "nameko-rpc"

NOTHING = "^$"
ANYTHING = ".*"


@dataclass(frozen=True)
class User:
    """A RabbitMQ user's configure, write and read permissions, as regular expressions.

    `calls_write` and `calls_read` restrict routing keys on the RPC exchange; None means no
    restriction.
    """

    configure: str = NOTHING
    write: str = NOTHING
    read: str = NOTHING
    calls_write: str | None = NOTHING
    calls_read: str | None = NOTHING
    tags: tuple[str, ...] = ()


def _service(name: str) -> User:
    return User(
        write=rf"^({CALLS}|{name}\.events|{name}\.dlx)$",
        read=rf"^(rpc-{name}|{name}\..*)$",
        calls_write=r"^reply\.gateway\.",
    )


_GATEWAYS_OWN = r"reply\.gateway\..*|gateway\.events\..*"
_LIFELINES_OWN = r"^lifeline\.live\..*$"
_PEERS = r"gateway\.peers"
# The gateway counts the consumers of the RPC queues with a passive declare. Since RabbitMQ 4.2.7
# and 4.3.1 that needs a permission on the queue, and `write` is the only one that does not allow
# consuming, purging or deleting.
_CALL_QUEUES = rf"rpc-({'|'.join(SERVICES)})"

USERS: dict[str, User] = {
    "topology": User(
        configure=ANYTHING,
        write=ANYTHING,
        read=ANYTHING,
        calls_write=None,
        calls_read=None,
        tags=("administrator",),
    ),
    **{name: _service(name) for name in SERVICES},
    "gateway": User(
        configure=rf"^({_GATEWAYS_OWN})$",
        write=rf"^({CALLS}|{_CALL_QUEUES}|{_PEERS}|{_GATEWAYS_OWN})$",
        read=rf"^({CALLS}|{_PEERS}|({'|'.join(SERVICES)})\.events|{_GATEWAYS_OWN})$",
        calls_write=rf"^({'|'.join(SERVICES)})\.",
        calls_read=r"^reply\.gateway\.",
    ),
    "lifeline": User(configure=_LIFELINES_OWN, write=_LIFELINES_OWN, read=r"^lifeline\..*$"),
}


def password_hash(password: str, salt: bytes | None = None) -> str:
    """Hash a password as RabbitMQ does: base64 of a 4-byte salt and SHA-256(salt + password)."""
    salt = salt or os.urandom(4)
    return base64.b64encode(salt + hashlib.sha256(salt + password.encode()).digest()).decode()


def definitions(passwords: dict[str, str]) -> dict[str, Any]:
    """Return the users, virtual host and permissions for `load_definitions`.

    `passwords` maps each user to its password.
    """
    return {
        "users": [
            {
                "name": name,
                # The passwords are random. A new salt would make Compose restart the broker.
                "password_hash": password_hash(
                    passwords[name], hashlib.sha256(name.encode()).digest()[:4]
                ),
                "hashing_algorithm": "rabbit_password_hashing_sha256",
                "tags": ",".join(user.tags),
            }
            for name, user in USERS.items()
        ],
        "vhosts": [{"name": "/"}],
        "permissions": [
            {
                "user": name,
                "vhost": "/",
                "configure": user.configure,
                "write": user.write,
                "read": user.read,
            }
            for name, user in USERS.items()
        ],
        # RabbitMQ 4.3.6 does not start with a topic permission for an exchange that it lacks.
        "exchanges": [
            {
                "name": CALLS,
                "vhost": "/",
                "type": "topic",
                "durable": True,
                "auto_delete": False,
                "arguments": {},
            }
        ],
        "topic_permissions": [
            {
                "user": name,
                "vhost": "/",
                "exchange": CALLS,
                "write": user.calls_write,
                "read": user.calls_read,
            }
            for name, user in USERS.items()
            if user.calls_write is not None
        ],
    }
