"""`make up`: run the whole portal in the foreground until Ctrl-C."""

import asyncio
import json
import os
import signal
import time
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from typing import Any

from deploy.local import debian
from deploy.local.bring_up import Startup, unwrap_exception_groups
from deploy.local.control_server import ControlServer
from deploy.local.description import describe
from deploy.local.failure import CannotStart
from deploy.local.keys import ensure_keys
from deploy.local.logs import Console
from deploy.local.paths import DataFolder, write_private
from deploy.local.ports import assign_in, require_free
from deploy.local.processes import BY_NAME, SERVERS
from deploy.local.ready_block import ready_block
from deploy.local.running import instance_lock
from deploy.local.secret_store import open_secrets
from deploy.local.settings import INTERNAL_PORTS, Instance, every_environment
from deploy.local.supervisor import Supervisor

# Servers that are stopped last. The port mapper must outlive the RabbitMQ node.
STOP_LAST = (("rabbitmq", "postgres"), ("epmd",))


@dataclass(frozen=True)
class Options:
    """Options of the `up` command. `silent` prints nothing and logs to files as JSON."""

    data: DataFolder
    port: int
    sandbox_port: int
    only: tuple[str, ...] = ()
    silent: bool = False
    seed: bool = True
    small_demo: bool = False

    def check(self) -> None:
        """Raise CannotStart for an unknown process name or conflicting ports."""
        unknown = [name for name in self.only if name not in BY_NAME and name not in SERVERS]
        if unknown:
            raise CannotStart(
                f"There is no process called {unknown[0]};"
                f" choose from {', '.join([*SERVERS, *BY_NAME])}."
            )
        if self.port == self.sandbox_port:
            raise CannotStart("PORT and SANDBOX_PORT must differ.")


def open_instance(options: Options) -> Instance:
    """Load or create the instance, and write its description and environment file."""
    instance = load_instance(options, INTERNAL_PORTS)
    describe(instance).write(options.data.description)
    write_private(options.data.environment, json.dumps(every_environment(instance), indent=2))
    return instance


def load_instance(options: Options, ports: tuple[str, ...]) -> Instance:
    """Load or create an instance's keys, secrets and named ports."""
    options.data.create()
    if not options.only or "gateway" in options.only:
        require_free(options.port, "PORT")
    if not options.only or "sandbox" in options.only:
        require_free(options.sandbox_port, "SANDBOX_PORT")
    ensure_keys(options.data)
    return Instance(
        data=options.data,
        port=options.port,
        sandbox_port=options.sandbox_port,
        ports=assign_in(options.data, ports, (options.port, options.sandbox_port)),
        secrets=open_secrets(options.data),
        broker=os.environ.get("AMQP_URI"),
        log_format="json" if options.silent else "pretty",
        has_demo=options.seed or options.data.seeded.exists(),
    )


def up(options: Options) -> None:
    """Run the portal until a signal arrives. Raises CannotStart after stopping all processes."""
    options.check()
    options.data.create()
    with instance_lock(options.data), asyncio.Runner() as runner:
        runner.run(_run(options, Console(silent=options.silent)))


async def _run(options: Options, console: Console) -> None:
    instance = open_instance(options)
    supervisor = Supervisor(options.data.logs, console)
    bring_up = Startup(instance, supervisor, console, options.only)
    try:
        await supervise(
            options,
            bring_up,
            ControlServer(supervisor),
            lambda seconds: ready_block(instance, bring_up.processes, seconds),
        )
    finally:
        await supervisor.close(STOP_LAST)
        console.say("stopped")


async def supervise(
    options: Options, bring_up: Startup, control: ControlServer, message: Callable[[float], str]
) -> None:
    """Start everything, print `message` with the seconds it took, and wait for a signal."""
    began = time.monotonic()
    supervisor, console = bring_up.supervisor, bring_up.console
    asked_to_stop = _on_signals(supervisor, console)
    ready = options.data.ready
    ready.unlink(missing_ok=True)
    console.is_starting = True
    try:
        async with control.listening(options.data):
            everything = bring_up.everything(seed=options.seed, small_demo=options.small_demo)
            if await _run_unless_stopped(asked_to_stop, everything):
                write_private(ready, f"{time.monotonic() - began:.1f}\n")
                console.block(message(time.monotonic() - began))
                console.is_starting = False
                if not options.silent:
                    debian.install_optional_in_background(options.data.logs / "apt.log")
                await asked_to_stop.wait()
    finally:
        ready.unlink(missing_ok=True)


async def _run_unless_stopped(stop: asyncio.Event, work: Coroutine[Any, Any, None]) -> bool:
    """Run `work`, cancelling it if `stop` is set first. Return whether it completed."""
    working = asyncio.ensure_future(work)
    stopping = asyncio.ensure_future(stop.wait())
    await asyncio.wait({working, stopping}, return_when=asyncio.FIRST_COMPLETED)
    stopping.cancel()
    if working.done():
        with unwrap_exception_groups():
            working.result()
        return True
    working.cancel()
    await asyncio.wait({working})
    return False


def _on_signals(supervisor: Supervisor, console: Console) -> asyncio.Event:
    """Install signal handlers: the first signal stops gracefully, the second kills."""
    stop = asyncio.Event()

    def asked() -> None:
        if stop.is_set():
            supervisor.kill_all()
            return
        console.say("stopping; press Ctrl-C again to kill all processes")
        stop.set()

    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        asyncio.get_running_loop().add_signal_handler(number, asked)
    return stop
