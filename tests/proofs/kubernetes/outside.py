"""The servers outside the cluster: database, broker, file store and load balancer."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

from deploy.images.build import compose
from deploy.images.engine import Engine
from deploy.images.site_files import s3_users
from deploy.local.secret_store import generators
from deploy.local.server_files import HAPROXY
from tests.proofs.compose_site import REGISTERS, SANDBOX
from tests.proofs.helm.release import Manifest
from tests.proofs.kubernetes.cluster import HUB, Node, ip
from tests.support import seeded
from tests.support.servers.daemon import accepts, daemon
from tests.support.servers.seaweedfs import IMAGE_FLAGS
from tests.support.waiting import until

PASSWORD = seeded.word(40)
POSTGRES = f"postgresql://postgres:{PASSWORD}@{HUB}:5432"
SETTINGS = {
    "POSTGRES_SERVER": POSTGRES,
    "RABBITMQ_SERVER": f"{HUB}:5672",
    "OBJECT_STORE": f"s3://portal:{PASSWORD}@{HUB}:8333/portal?secure=0",
    **REGISTERS,
}
VONAGE = json.dumps(
    {
        "url": SANDBOX,
        "number": "+4759440001",
        "application_id": "portal",
        "private_key": generators()["vonage-key"](),
        "signature_secret": PASSWORD,
    }
)
CLIENTS = "10.98"
"""Clients may use any address that begins like this."""
LOAD_BALANCER = """
defaults
    mode tcp
    timeout connect 2s
    timeout client 10m
    timeout server 10m
    option httpchk /healthz
    option redispatch
    default-server check port {health} inter 1s fall 2 on-marked-down shutdown-sessions
listen clients
    bind {hub}:443
    source 0.0.0.0 usesrc clientip
{servers}
listen callbacks
    bind 127.0.0.1:443
{servers}
"""


@contextmanager
def servers(engine: Engine, images: Sequence[str], folder: Path) -> Iterator[None]:
    """Run PostgreSQL, RabbitMQ and SeaweedFS, empty and at the versions of compose.yaml."""
    (folder / "password").write_text(PASSWORD)
    (folder / "s3.json").write_text(json.dumps(s3_users({"s3": PASSWORD})))
    postgres, rabbitmq, seaweedfs = (
        next(image for image in images if name in image)
        for name in ("postgres:", "rabbitmq:", "seaweedfs:")
    )
    containers = {
        "postgres": (
            f"--volume={folder}/password:/password",
            "--volume=/dev/null:/docker-entrypoint-initdb.d/databases.sql",
            "--env=POSTGRES_PASSWORD_FILE=/password",
            "--env=POSTGRES_INITDB_ARGS=--encoding=UTF8 --locale=C.UTF-8",
            *(postgres, "postgres", "-c", "max_connections=400"),
        ),
        "rabbitmq": ("--hostname=localhost", rabbitmq, "docker-entrypoint.sh", "rabbitmq-server"),
        "s3": (
            f"--volume={folder}/s3.json:/etc/seaweedfs/s3.json",
            "--tmpfs=/data",
            *(seaweedfs, *compose()["services"]["s3"]["command"], *IMAGE_FLAGS),
        ),
    }
    try:
        for name, arguments in containers.items():
            engine.docker("run", "--detach", "--network=host", f"--name={name}", *arguments)
        until(lambda: all(accepts(HUB, x) for x in (5432, 5672, 8333)), within=180, what="servers")
        yield
    finally:
        engine.docker("rm", "--force", "--volumes", *containers)


def import_definitions(engine: Engine, site: Path) -> None:
    engine.docker("cp", str(site / "rabbitmq/definitions.json"), "rabbitmq:/definitions.json")
    command = ("rabbitmqctl", "import_definitions", "/definitions.json")
    engine.docker("exec", "--user=rabbitmq", "rabbitmq", *command)


def load_balancer(
    folder: Path, service: Manifest, nodes: Sequence[Node]
) -> AbstractContextManager[object]:
    """Run HAProxy as a cloud's load balancer: it keeps the client's address, and checks nodes."""
    ip(f"route add local {CLIENTS}.0.0/16 dev lo")
    [port] = (each["nodePort"] for each in service["spec"]["ports"] if each["port"] == 443)
    listed = "\n".join(f"    server {node.name} {node.address}:{port}" for node in nodes)
    health = service["spec"]["healthCheckNodePort"]
    (folder / "haproxy").mkdir()
    (folder / "haproxy/cfg").write_text(
        LOAD_BALANCER.format(hub=HUB, health=health, servers=listed)
    )
    return daemon([str(HAPROXY), "-f", "cfg"], folder / "haproxy", {}, (HUB, 443))
