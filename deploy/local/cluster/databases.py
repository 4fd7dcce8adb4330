"""PostgreSQL with a synchronous standby under Patroni, and the etcd cluster that Patroni needs."""

import json
import os
from typing import Any

from deploy.local.child import Launch
from deploy.local.cluster.layout import ETCD, Network, group_of
from deploy.local.postgres_server import SETTINGS
from deploy.local.probes import Probe, http_ok
from deploy.local.server_files import PATRONI, postgres_programs
from deploy.local.server_folders import Home
from deploy.local.settings import Instance

PORTS = ("etcd", "etcd-peers", "patroni")
TIMING = {"ttl": 20, "loop_wait": 2, "retry_timeout": 8}
"""Patroni requires a `ttl` of at least 20 s, and `loop_wait + 2 * retry_timeout <= ttl`."""
PARAMETERS = {
    "max_connections": 300,
    # A commit waits for an unreachable standby until the primary gives up on it.
    "wal_sender_timeout": "10s",
    "wal_receiver_timeout": "10s",
    "wal_retrieve_retry_interval": "1s",
    "wal_keep_size": "512MB",
}
"""Settings that differ from the single server's."""


def etcd_launch(name: str, instance: Instance, network: Network) -> Launch:
    """Return how to start an etcd member."""
    client_port, peer_port = instance.ports["etcd"], instance.ports["etcd-peers"]
    peers = {member: f"http://{network.address(member)}:{peer_port}" for member in ETCD}
    clients = f"http://{network.address(name)}:{client_port}"
    options = {
        "name": name,
        "data-dir": str(instance.data.root / name),
        "listen-client-urls": clients,
        "advertise-client-urls": clients,
        "listen-peer-urls": peers[name],
        "initial-advertise-peer-urls": peers[name],
        "initial-cluster": ",".join(f"{member}={url}" for member, url in peers.items()),
        "auto-compaction-retention": "1",
        "pre-vote": "true",
    }
    return Launch(
        name=name,
        command=("etcd", *(f"--{option}={value}" for option, value in options.items())),
        environment={"PATH": os.environ["PATH"]},
        ready=http_ok(client_port, "/health", network.address(name)),
        port=client_port,
        group=group_of(name),
        grace=5,
        quiet=True,
    )


def patroni_launch(name: str, instance: Instance, network: Network, home: Home) -> Launch:
    """Write a member's configuration and return how to start it.

    A member is ready when it is the primary or the synchronous standby.
    """
    folder = home.folder(name)
    configuration = _configuration(name, instance, network, str(folder))
    file = home.write(f"{name}/patroni.yaml", json.dumps(configuration, indent=2))
    roles = [
        has_role(role, network.address(name), instance.ports["patroni"])
        for role in ("primary", "synchronous")
    ]

    async def ready() -> bool:
        return any([await probe() for probe in roles])

    return Launch(
        name=name,
        command=(str(PATRONI), str(file)),
        environment={"PATH": os.environ["PATH"], "LANG": "C.UTF-8", "HOME": str(folder)},
        ready=ready,
        port=instance.ports["postgres"],
        user=home.user,
        group=group_of(name),
        folder=folder,
        daemon_pid_file=folder / "data" / "postmaster.pid",
        quiet=True,
    )


def has_role(role: str, address: str, port: int) -> Probe:
    """Return a probe of whether a member is the `primary` or the `synchronous` standby."""
    return http_ok(port, f"/{role}", address)


def _configuration(name: str, instance: Instance, network: Network, folder: str) -> dict[str, Any]:
    address, ports = network.address(name), instance.ports
    api, server = f"{address}:{ports['patroni']}", f"{address}:{ports['postgres']}"
    superuser = {"username": "postgres", "password": instance.secrets["postgres/postgres"]}
    replicator = {"username": "replicator", "password": instance.secrets["postgres/replicator"]}
    return {
        "scope": "portal",
        "name": name,
        "etcd3": {"hosts": [f"{network.address(member)}:{ports['etcd']}" for member in ETCD]},
        "restapi": {
            "listen": api,
            "connect_address": api,
            "authentication": {"username": "patroni", "password": instance.secrets["patroni"]},
        },
        "watchdog": {"mode": "off"},
        "bootstrap": {
            "dcs": {
                **TIMING,
                # Not strict: without its standby, the primary commits alone instead of blocking.
                "synchronous_mode": True,
                "postgresql": {"use_pg_rewind": True, "parameters": _parameters()},
            },
            "initdb": [
                {"encoding": "UTF8"},
                {"locale": "C.UTF-8"},
                {"locale-provider": "icu"},
                {"icu-locale": "nb-NO"},
                "data-checksums",
            ],
        },
        "postgresql": {
            "listen": server,
            "connect_address": server,
            "data_dir": f"{folder}/data",
            "bin_dir": str(postgres_programs()),
            "pgpass": f"{folder}/pgpass",
            "authentication": {"superuser": superuser, "replication": replicator},
            "basebackup": [{"checkpoint": "fast"}],
            "pg_hba": [
                "host all all 127.0.0.0/8 scram-sha-256",
                "host replication replicator 127.0.0.0/8 scram-sha-256",
            ],
        },
    }


def _parameters() -> dict[str, Any]:
    lines = (SETTINGS / "postgresql.conf").read_text().splitlines()
    pairs = (line.split(" = ") for line in lines if line and not line.startswith("#"))
    single = {name: value.strip("'") for name, value in pairs if name != "listen_addresses"}
    return single | PARAMETERS
