"""Start-up order: the servers start in parallel, then each process once its dependencies are up."""

import asyncio
import contextlib
from collections.abc import Coroutine
from typing import Any

from deploy.local.child import Launch
from deploy.local.clamav_server import ClamavServer
from deploy.local.logs import Console
from deploy.local.paths import PYTHON
from deploy.local.postgres_server import PostgresServer
from deploy.local.probes import http_ok, listening
from deploy.local.processes import HISTORY, PROCESSES, SEED, SERVERS, Process, selected
from deploy.local.rabbitmq_server import RabbitmqServer
from deploy.local.settings import Instance, environment
from deploy.local.supervisor import READY_TIMEOUT, Supervisor

SERVER_READY_TIMEOUT = 180.0
SEED_TIMEOUT = 300.0


class Startup:
    """Starts an instance's servers and processes. `only` selects processes; empty means all."""

    def __init__(
        self, instance: Instance, supervisor: Supervisor, console: Console, only: tuple[str, ...]
    ) -> None:
        self.instance = instance
        self.supervisor = supervisor
        self.console = console
        self.processes = selected(only)
        needed = {need for process in self.processes for need in process.needs}
        self.servers = {name for name in SERVERS if not only or name in only or name in needed}
        self._done: dict[str, asyncio.Event] = {}

    async def everything(self, *, seed: bool, small_demo: bool = False) -> None:
        """Start all selected processes and wait until they are ready and the demo data is
        loaded.
        """
        is_whole = len(self.processes) == len(PROCESSES)
        work: dict[str, Coroutine[Any, Any, None]] = {}
        if "postgres" in self.servers:
            work["postgres"] = self._postgres()
        if "rabbitmq" in self.servers:
            work["rabbitmq"] = self._rabbitmq()
        if "clamav" in self.servers:
            work["clamav"] = self._clamav()
        if is_whole and self._needs_history(wanted=seed and not small_demo):
            work[HISTORY.name] = self._history()
        for process in self.processes:
            work[process.name] = self._process(process)
        self._done = {name: asyncio.Event() for name in work}
        self.console.say(f"starting {len(work)} servers and processes")
        async with asyncio.TaskGroup() as group:
            for name, task in work.items():
                group.create_task(self._mark(name, task))
        if seed and is_whole:
            await self._seed()

    async def _mark(self, name: str, work: Coroutine[Any, Any, None]) -> None:
        await work
        self._done[name].set()
        done = sum(each.is_set() for each in self._done.values())
        self.console.say(f"[{done}/{len(self._done)}] {name} is ready")

    async def _postgres(self) -> None:
        server = PostgresServer(
            self.instance.data, self.instance.ports["postgres"], self.instance.secrets, self.console
        )
        await asyncio.to_thread(server.create)
        await self.supervisor.run_ready(server.launch(), SERVER_READY_TIMEOUT)
        await server.renew()

    async def _rabbitmq(self) -> None:
        """Start the private RabbitMQ node, unless an external broker is configured."""
        if self.instance.broker is not None:
            return
        server = RabbitmqServer(
            self.instance.data, self.instance.ports, self.instance.secrets, self.console
        )
        server.write_settings()
        await self.supervisor.run_ready(server.port_mapper(), SERVER_READY_TIMEOUT)
        await self.supervisor.run_ready(server.launch(), SERVER_READY_TIMEOUT)

    async def _clamav(self) -> None:
        server = ClamavServer(self.instance.data, self.instance.ports["clamav"], self.console)
        server.write_settings()
        await self.supervisor.run_ready(server.launch(), SERVER_READY_TIMEOUT)

    async def _process(self, process: Process) -> None:
        within = READY_TIMEOUT
        if process.early:
            within += SERVER_READY_TIMEOUT
        else:
            await self._wait_for(*process.needs)
        if process.broker and not process.task:
            await self._wait_for(HISTORY.name)
        launch = launch_of(process, self.instance)
        if process.task:
            await self.supervisor.run_task(launch, within)
        else:
            await self.supervisor.run_ready(launch, within)

    async def _wait_for(self, *names: str) -> None:
        await asyncio.gather(*(self._done[name].wait() for name in names if name in self._done))

    def _needs_history(self, *, wanted: bool) -> bool:
        """Return whether the full demo must be loaded.

        An interrupted load is always resumed, because running services would purge its idempotency
        keys.
        """
        data = self.instance.data
        return not data.seeded.exists() and (wanted or data.history_end.exists())

    async def _history(self) -> None:
        """Load the full demo before the services start, so that they do not act on past events."""
        await self._wait_for(*HISTORY.needs)
        self.console.say("creating a year of demo cases (first start only, about a minute)")
        await self.supervisor.run_task(launch_of(HISTORY, self.instance), SEED_TIMEOUT)

    async def _seed(self) -> None:
        """Load the small demo, unless the data folder has demo data already."""
        if self.instance.data.seeded.exists():
            return
        self.console.say("loading the demo accounts (first start only)")
        await self.supervisor.run_task(launch_of(SEED, self.instance), SEED_TIMEOUT)
        self.instance.data.seeded.touch()


def launch_of(process: Process, instance: Instance) -> Launch:
    """Convert a process definition into the command, environment and probe that start it."""
    metrics = instance.metrics_port(process)
    main = {"PORT": instance.port, "SANDBOX_PORT": instance.sandbox_port}.get(
        process.main_port or "", metrics
    )
    ready = None
    if process.main_port == "SANDBOX_PORT":
        ready = listening(instance.sandbox_port)
    elif main is not None:
        ready = http_ok(main)
    return Launch(
        name=process.name,
        command=(str(PYTHON), *process.command),
        environment=environment(process, instance),
        ready=ready,
        port=main,
    )


def first_exception(failures: BaseException) -> BaseException:
    """Return the first exception inside nested exception groups."""
    while isinstance(failures, BaseExceptionGroup):
        failures = failures.exceptions[0]
    return failures


@contextlib.contextmanager
def unwrap_exception_groups() -> Any:
    """Re-raise an exception group as its first exception."""
    try:
        yield
    except BaseExceptionGroup as group:
        raise first_exception(group) from group
