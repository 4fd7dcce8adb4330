"""The commands `cluster`, which runs the failover rehearsal, and `node`, which breaks it."""

import asyncio
import json
from collections.abc import Callable
from dataclasses import replace
from functools import partial

from deploy.local.cluster import brokers, databases, replicas
from deploy.local.cluster.bring_up import ClusterStartup
from deploy.local.cluster.layout import BALANCER, BROKERS, DATABASES, ETCD, Network
from deploy.local.cluster.partitions import Partitions
from deploy.local.control import Control, Refused
from deploy.local.control_server import ControlServer
from deploy.local.description import describe
from deploy.local.failure import CannotStart
from deploy.local.logs import Console
from deploy.local.output import echo
from deploy.local.paths import COMMAND, TRAVERSABLE_MODE, DataFolder, write_private
from deploy.local.processes import PROCESSES
from deploy.local.ready_block import ready_block
from deploy.local.running import instance_lock
from deploy.local.settings import INTERNAL_PORTS, Instance, every_environment
from deploy.local.supervisor import Supervisor
from deploy.local.up import Options, load_instance, supervise

STOP_LAST = ((*BROKERS, *DATABASES), (*ETCD, "epmd", BALANCER))
DONE = {
    "kill": "killed",
    "stop": "stopped",
    "start": "starting",
    "cut": "cut off",
    "heal": "reconnected",
}


def run(options: Options) -> None:
    """Run the cluster in a subfolder of the data folder until a signal. Raises CannotStart."""
    options.check()
    options.data.root.mkdir(mode=TRAVERSABLE_MODE, parents=True, exist_ok=True)
    options = replace(options, data=options.data.cluster)
    options.data.create()
    with instance_lock(options.data), asyncio.Runner() as runner:
        runner.run(_run(options, Console(silent=options.silent)))


async def _run(options: Options, console: Console) -> None:
    network = Network.of(options.data)
    instance = _open_instance(options, network)
    supervisor, partitions = Supervisor(options.data.logs, console), Partitions(network)
    try:
        await supervise(
            options,
            ClusterStartup(instance, supervisor, console, network),
            ControlServer(supervisor, partitions),
            partial(_ready_block, instance),
        )
    finally:
        await partitions.heal_all()
        await supervisor.close(STOP_LAST)
        console.say("stopped")


def _open_instance(options: Options, network: Network) -> Instance:
    """Load the instance, and write the files that tools and tests read."""
    ports = (*INTERNAL_PORTS, *brokers.PORTS, *databases.PORTS, *replicas.PORTS)
    loaded = load_instance(options, ports)
    instance = replace(loaded, broker=None, servers_host=network.address(BALANCER))
    metrics = {
        name.removeprefix("metrics/"): instance.ports[name]
        for name in (*replicas.PORTS, "metrics/sandbox")
        if name.startswith("metrics/") and "lifeline" not in name  # not on 127.0.0.1
    }
    replace(describe(instance), metrics_ports=metrics).write(options.data.description)
    write_private(options.data.environment, json.dumps(every_environment(instance), indent=2))
    return instance


def _ready_block(instance: Instance, seconds: float) -> str:
    def node(arguments: str) -> str:
        return (
            f'make node ARGS="{arguments}"' if COMMAND == "make" else f"{COMMAND} node {arguments}"
        )

    return (
        f"{ready_block(instance, PROCESSES, seconds)}\n\n"
        f"This is a cluster; `{COMMAND} status` lists its nodes. In another terminal, try:\n"
        f"  {node('kill primary')}\n"
        f"  {node('cut rabbitmq-1')}"
    )


def primary(data: DataFolder) -> str | None:
    """Return the name of the database member that is the primary; None if there is none."""
    if not (data.root / "network").exists():
        return None
    network, port = Network.of(data), json.loads(data.ports.read_text())["patroni"]

    async def find() -> str | None:
        for name in DATABASES:
            if await databases.has_role("primary", network.address(name), port)():
                return name
        return None

    return asyncio.run(find())


def act(data: DataFolder, action: str, name: str) -> int:
    """Apply an action of `DONE` to a process. A killed process stays down until it is started."""
    control = Control(data.root)
    actions: dict[str, Callable[[str], object]] = {
        "kill": partial(control.kill, restart=False),
        "stop": control.stop,
        "start": control.start,
        "cut": control.cut,
        "heal": control.heal,
    }
    target = primary(data) if name == "primary" else name
    if target is None:
        raise CannotStart(f"No cluster with a primary database is running in {data.root}.")
    try:
        actions[action](target)
    except (ConnectionError, Refused) as problem:
        raise CannotStart(f"Cannot {action} {target}: {problem}.") from problem
    echo(f"{target} is {DONE[action]}.")
    return 0
