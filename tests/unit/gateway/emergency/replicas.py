"""Several gateways' emergency lanes in one process, replicating over loopback."""

from __future__ import annotations

import asyncio
import socket
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

from gateway.emergency.lane import EmergencyLane
from gateway.emergency.spool import Spool
from gateway.settings import GatewaySettings
from services.notify.contract.types.emergencies import EmergencyReport
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import ADDRESS, FACTS, lane_for

SECRET = "a-secret-of-the-gateways"


class Replica:
    """One gateway with its own folders and fake services, which are down until answered."""

    lane: EmergencyLane

    def __init__(self, folder: Path, port: int, urls: str) -> None:
        self.url = f"http://127.0.0.1:{port}"
        self.bus = Bus()
        self.spool = Spool(folder / "spool")
        self.lifeline_dir = folder / "lifeline"
        self.lifeline_dir.mkdir()
        self.is_running = False
        self.settings = GatewaySettings(
            environment="sandbox",
            bind="127.0.0.1",
            spool_dir=str(self.spool.folder),
            lifeline_dir=str(self.lifeline_dir),
            peer_port=port,
            peer_urls=urls,
            peer_secret=SECRET,
        )

    async def start(self) -> None:
        """Start a new gateway process on the same folders."""
        self.spool = Spool(self.spool.folder)
        self.lane = lane_for(self.spool, self.bus, self.settings)
        await self.lane.start()
        self.is_running = True

    async def stop(self) -> None:
        """Stop the gateway, if it is running."""
        if self.is_running:
            self.is_running = False
            await self.lane.stop()

    async def take_in(self, key: str = "key", **changes: object) -> EmergencyReport:
        """Accept a report, as from the public form."""
        return await self.lane.take_in(FACTS | changes, key, ADDRESS)

    @property
    def files(self) -> set[str]:
        """The names of the complete files in the spool."""
        return {file.name for file in self.spool.folder.glob("A-*")}


def three_replicas(folder: Path, sockets: ExitStack) -> list[Replica]:
    """Create stopped replicas. Their ports remain reserved until `sockets` is closed."""
    ports = []
    for _ in range(3):
        reserved = sockets.enter_context(socket.socket())
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        ports.append(reserved.getsockname()[1])
    urls = ",".join(f"http://127.0.0.1:{port}" for port in ports)
    return [Replica(folder / str(port), port, urls) for port in ports]


async def start(*replicas: Replica) -> None:
    """Start replicas in order, and wait until they all reach one another."""
    for replica in replicas:
        await replica.start()
    await until(lambda: all(len(r.lane.peers.peers) == len(replicas) - 1 for r in replicas))


async def until(condition: Callable[[], object]) -> None:
    """Wait for a condition. Raises TimeoutError."""
    async with asyncio.timeout(30):
        while not condition():
            await asyncio.sleep(0.01)
