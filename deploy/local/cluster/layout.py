"""The cluster's nodes, and their addresses in a loopback network of its own."""

import os
import secrets
from dataclasses import dataclass

from deploy.local.paths import DataFolder, write_private
from deploy.local.processes import PROCESSES, Process

BALANCER = "haproxy"
BROKERS = ("rabbitmq-1", "rabbitmq-2", "rabbitmq-3")
DATABASES = ("postgres-1", "postgres-2")
ETCD = ("etcd-1", "etcd-2", "etcd-3")
REPLICAS = (1, 2)
REPLICATED = tuple(process for process in PROCESSES if process.broker and not process.task)
"""The portal's long-running processes. Each runs once per number in `REPLICAS`."""
FIRST_GROUP = 65100
"""Debian assigns no group ids from 65000 to 65533."""


def replica_name(process: Process, number: int) -> str:
    """Return a name such as `cases-relay-2`."""
    return f"{process.name}-{number}"


NODES = (
    BALANCER,
    *BROKERS,
    *DATABASES,
    *ETCD,
    *(
        replica_name(process, number)
        for process in REPLICATED
        for number in REPLICAS
        if process.name != "lifeline"
    ),
)


def node_of(name: str) -> str:
    """Return the node that a process runs on: a lifeline shares its gateway's."""
    return name.replace("lifeline", "gateway")


@dataclass(frozen=True)
class Network:
    """A /24 network within 127.0.0.0/8, with one address per node. `prefix` has three octets."""

    prefix: str

    @classmethod
    def of(cls, data: DataFolder) -> Network:
        """Return the folder's network. It is chosen at the first start and then stored, because
        RabbitMQ and etcd identify their members by address.
        """
        stored = data.root / "network"
        if not stored.exists():
            write_private(stored, f"127.{100 + secrets.randbelow(100)}.{secrets.randbelow(256)}")
        return cls(stored.read_text())

    def address(self, name: str) -> str:
        """Return the address of a process's node."""
        return f"{self.prefix}.{NODES.index(node_of(name)) + 1}"


def group_of(name: str) -> int | None:
    """Return the group id that marks a node's outgoing connections; None without root."""
    return FIRST_GROUP + NODES.index(node_of(name)) if os.geteuid() == 0 else None
