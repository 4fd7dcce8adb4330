"""Timeouts of broker and database connections, so that a silently dropped one is noticed.

TCP gives up on an unreachable peer after `DEAD_PEER_SECONDS`. Behind a proxy that keeps its own
side open, the broker's heartbeat takes over, and the proxy must close database connections.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import pika

DEAD_PEER_SECONDS = 10
IDLE_SECONDS, PROBE_SECONDS, PROBES = 4, 2, 3
HEARTBEAT_SECONDS = 10
"""The AMQP heartbeat timeout. A shorter one disconnects a process that is merely overloaded."""

TCP_OPTIONS = {
    "TCP_KEEPIDLE": IDLE_SECONDS,
    "TCP_KEEPINTVL": PROBE_SECONDS,
    "TCP_KEEPCNT": PROBES,
    # Keepalives are not sent while data is unacknowledged, and retransmission lasts 15 minutes.
    "TCP_USER_TIMEOUT": DEAD_PEER_SECONDS * 1000,
}


def broker_parameters(uri: str) -> pika.URLParameters:
    """Return pika's parameters for one connection attempt of at most 4 s."""
    import pika  # lazy import: processes without a broker connection do not load it

    parameters = pika.URLParameters(uri)
    parameters.heartbeat = HEARTBEAT_SECONDS
    parameters.socket_timeout = 3
    parameters.stack_timeout = 4
    parameters.connection_attempts = 1
    parameters.tcp_options = TCP_OPTIONS
    return parameters


def database_arguments(application: str, options: str) -> dict[str, str | int]:
    """Return libpq's connection parameters. `options` are server settings as `-c name=value`.

    The server gets the same TCP timeouts, so that it releases the locks of an unreachable client.
    """
    return {
        "application_name": application,
        "connect_timeout": 3,
        # During a failover the address can briefly lead to a standby, which a pool would retain.
        "target_session_attrs": "read-write",
        "keepalives_idle": IDLE_SECONDS,
        "keepalives_interval": PROBE_SECONDS,
        "keepalives_count": PROBES,
        "tcp_user_timeout": DEAD_PEER_SECONDS * 1000,
        "options": f"{options} -c tcp_keepalives_idle={IDLE_SECONDS}"
        f" -c tcp_keepalives_interval={PROBE_SECONDS} -c tcp_keepalives_count={PROBES}"
        f" -c tcp_user_timeout={DEAD_PEER_SECONDS}s",
    }
