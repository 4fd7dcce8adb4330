"""How the replicas of the portal's processes, and HAProxy in front of them, are started."""

from dataclasses import replace
from pathlib import Path

from deploy.local.bring_up import launch_of
from deploy.local.child import Launch
from deploy.local.cluster.layout import (
    BALANCER,
    NODES,
    REPLICAS,
    REPLICATED,
    Network,
    group_of,
    replica_name,
)
from deploy.local.paths import PRIVATE_MODE
from deploy.local.probes import http_ok, listening
from deploy.local.processes import Process
from deploy.local.server_files import HAPROXY
from deploy.local.settings import Instance

PORTS = (
    "gateway",
    "peer",
    "fallback",
    *(f"metrics/{replica_name(process, number)}" for process in REPLICATED for number in REPLICAS),
)
OWN_FOLDERS = ("SPOOL_DIR", "LIFELINE_DIR", "STAGING_DIR")
DRAIN_DELAY_SECONDS = 4
"""HAProxy removes a gateway after two failed checks, one second apart."""


def replica_launch(process: Process, number: int, instance: Instance, network: Network) -> Launch:
    """Return how to start one replica, and create the folders that only its node uses."""
    name, ports = replica_name(process, number), instance.ports
    address, port = network.address(name), ports[f"metrics/{name}"]
    single = launch_of(process, instance)
    environment = {**single.environment, "PROCESS": name, "METRICS_PORT": str(port)}
    environment["BROKER_CLUSTERED"] = "true"
    for setting in OWN_FOLDERS:
        if setting in environment:
            node = "gateway" if process.name == "lifeline" else process.name
            folder = instance.data.root / f"{node}-{number}" / Path(environment[setting]).name
            folder.mkdir(mode=PRIVATE_MODE, parents=True, exist_ok=True)
            environment[setting] = str(folder)
    ready = http_ok(port)
    if process.name == "lifeline":
        ready = http_ok(port, host=address)
        environment |= {"METRICS_HOST": address, "FALLBACK_PORT": str(ports["fallback"])}
    if process.name == "gateway":
        port = ports["gateway"]
        ready = http_ok(port, host=address)
        gateways = (network.address(replica_name(process, each)) for each in REPLICAS)
        environment |= {
            "BIND": address,
            "PORT": str(port),
            "TRUSTED_PROXIES": network.address(BALANCER),
            "DRAIN_DELAY_SECONDS": str(DRAIN_DELAY_SECONDS),
            "PEER_PORT": str(ports["peer"]),
            "PEER_URLS": ",".join(f"http://{each}:{ports['peer']}" for each in gateways),
            "PEER_SECRET": instance.secrets["peers"],
        }
    return replace(
        single, name=name, environment=environment, ready=ready, port=port, group=group_of(name)
    )


def balancer_launch(instance: Instance, network: Network) -> Launch:
    """Return how to start HAProxy, which reads addresses and ports from its environment."""
    ports = ("gateway", "fallback", "rabbitmq", "postgres", "patroni")
    return Launch(
        name=BALANCER,
        command=(str(HAPROXY), "-db", "-f", str(Path(__file__).with_name("haproxy.cfg"))),
        environment={
            "PORT": str(instance.port),
            **{node.upper().replace("-", "_"): network.address(node) for node in NODES},
            **{f"{name.upper()}_PORT": str(instance.ports[name]) for name in ports},
        },
        ready=listening(instance.port),
        port=instance.port,
        group=group_of(BALANCER),
        grace=3,
    )
