"""Runs the peer listener and one link per peer. Without `PEER_PORT`, every method is a no-op."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection, Sequence
from contextlib import AsyncExitStack, suppress
from pathlib import Path

from gateway.emergency.replication.cipher import Cipher
from gateway.emergency.replication.copies import Copies, Merged
from gateway.emergency.replication.lifeline_folder import LifelineFolder
from gateway.emergency.replication.link import Link
from gateway.emergency.replication.messages import MAX_BUNDLES, Bundle, Reply, Request
from gateway.emergency.replication.transport import PeerClient, PeerFailed, listen
from gateway.emergency.spool import Spool
from gateway.platform import metrics
from gateway.platform.portal_addresses import PortalAddresses
from gateway.settings import GatewaySettings
from services.chassis import clock
from services.chassis.ids import new_id
from services.chassis.logging import logger
from services.notify.contract.types.lifelines import Standby, recent

log = logger(__name__)
MAX_WAIT_SECONDS = 1.0
"""The longest that a user waits for a peer. A peer that is known to be down is not waited for."""
SCAN_SECONDS = 0.2
PAUSE_FACTOR = 4
"""The pause after a scan as a multiple of its duration, since a full folder takes longer."""
MAX_PAUSE_SECONDS = 1.0
WARM_UP_SECONDS = 3.0
"""How long after start-up the lifeline is a standby, while the markers that it missed arrive."""


class Replicator:
    """The gateway's side of spool replication. No method raises because of a peer."""

    def __init__(self, settings: GatewaySettings, spool: Spool, portals: PortalAddresses) -> None:
        self.on_merged: Callable[[Merged], None] = lambda _merged: None
        """Called in the event loop for each report that a peer has added or changed."""
        self._settings = settings
        self._spool = spool
        self._portals = portals
        self._node = new_id()
        self._copies = Copies(spool)
        self._lifeline = LifelineFolder(Path(settings.lifeline_dir))
        self._links: list[Link] = []
        self._client: PeerClient
        self._started_at = clock.monotonic()
        self._tasks: set[asyncio.Task[object]] = set()
        self._resources = AsyncExitStack()

    @property
    def is_enabled(self) -> bool:
        """Whether this gateway replicates its spool."""
        return bool(self._settings.peer_port)

    @property
    def peers(self) -> list[Reply]:
        """The last reply of each reachable peer."""
        return list({peer.node: peer for link in self._links if (peer := link.peer)}.values())

    async def start(self) -> None:
        """Listen for peers and start replicating. Raises OSError if the port is in use."""
        settings = self._settings
        if not self.is_enabled:
            self._lifeline.remove_standby()
            return
        cipher = Cipher(settings.peer_secret)
        self._started_at = clock.monotonic()
        await asyncio.to_thread(self._lifeline.refresh)
        listener = await listen(settings.bind, settings.peer_port, cipher, self._answer)
        self._resources.push_async_callback(listener.cleanup)
        self._client = PeerClient(cipher)
        self._resources.push_async_callback(self._client.close)
        urls = filter(None, settings.peer_urls.split(","))
        self._links = [Link(url, self._node, self._copies, self._exchange) for url in urls]
        for work in (self._watch(), *(link.run() for link in self._links)):
            self._track(asyncio.create_task(work))

    async def stop(self) -> None:
        """Send the latest markers to one peer, then stop."""
        if self._links:
            before = self._copies.inventory
            with suppress(OSError):
                await asyncio.to_thread(self._copies.scan)
            changed = [r for r, held in self._copies.inventory.items() if before.get(r) is not held]
            await _any_succeeds([link.send_now(changed) for link in self._links])
        self._links = []
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        await self._resources.aclose()

    async def replicate(self, references: Sequence[str], *, rescan: bool = False) -> None:
        """Send these reports and their markers to all peers, and wait briefly for the first.

        Pass `rescan` after adding a recording, whose file name is only found by listing the folder.
        """
        if all(link.is_self for link in self._links):
            return
        if rescan:
            await asyncio.to_thread(self._copies.scan)
        if not await _any_succeeds([link.send_now(references) for link in self._links]):
            metrics.SPOOL_UNREPLICATED.inc()
            log.warning("spool_write_not_replicated", reference=references[0])

    async def fetch(self, reference: str) -> None:
        """Ask the peers for a report that is not in this spool, and wait briefly for it."""
        links = [link for link in self._links if not (link.is_down or link.is_self)]
        if links and reference.startswith("A-") and self._spool.report(reference) is None:
            asking = [asyncio.create_task(self._fetch_from(link, reference)) for link in links]
            for task in asking:
                self._track(task)
            await _any_succeeds(asking)

    async def _fetch_from(self, link: Link, reference: str) -> bool:
        with suppress(PeerFailed, OSError):
            reply = await self._exchange(link.url, Request(node=self._node, fetch=reference))
            await self._merge(reply.bundles)
        return self._spool.report(reference) is not None

    def _track(self, task: asyncio.Task[object]) -> None:
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _exchange(self, url: str, request: Request) -> Reply:
        """Send a request, and store the rosters and portal URLs in its reply."""
        held = {
            "revisions": {code: each.revision for code, each in self._lifeline.rosters.items()},
            "needs_portals": not self._portals.known,
        }
        reply = await self._client.exchange(url, request.model_copy(update=held))
        self._portals.adopt(reply.portals)
        if reply.rosters:
            try:
                await asyncio.to_thread(self._lifeline.store_rosters, reply.rosters)
            except OSError as problem:
                log.error("peer_roster_not_stored", problem=type(problem).__name__)
        return reply

    async def _answer(self, request: Request) -> Reply:
        if request.node == self._node:
            return Reply(node=self._node)
        if all(peer.node != request.node for peer in self.peers):
            for link in self._links:  # a peer has started: end the back-off
                if link.is_down:
                    link.wake()
        await self._merge(request.bundles)
        fetched = await asyncio.to_thread(self._same_call, request.fetch) if request.fetch else []
        return Reply(
            node=self._node,
            wanted=self._copies.wanted(request.offers),
            bundles=fetched,
            can_call=self._can_call,
            contacts=self._lifeline.contacts,
            rosters=self._lifeline.newer_than(request.revisions),
            portals=self._portals.known if request.needs_portals else {},
        )

    def _same_call(self, reference: str) -> list[Bundle]:
        return self._copies.bundles(self._spool.reports_of_same_call(reference)[:MAX_BUNDLES])

    async def _merge(self, bundles: Sequence[Bundle]) -> None:
        if bundles:
            for merged in await asyncio.to_thread(self._copies.merge, bundles):
                self.on_merged(merged)

    async def _watch(self) -> None:
        """Poll for files that the lifeline or this process wrote, and publish the calling order."""
        while True:
            began, before = clock.monotonic(), self._copies.inventory
            try:
                await asyncio.to_thread(self._poll, self._standby())
            except Exception:
                log.exception("spool_scan_failed")
            for link in self._links:
                if self._copies.inventory is not before and not link.is_down:
                    link.wake()
            self._update_metrics()
            took = clock.monotonic() - began
            await asyncio.sleep(min(max(SCAN_SECONDS, took * PAUSE_FACTOR), MAX_PAUSE_SECONDS))

    def _poll(self, standby: Standby) -> None:
        self._copies.scan()
        self._lifeline.refresh()
        self._lifeline.write_standby(standby)

    @property
    def _is_warming_up(self) -> bool:
        return clock.monotonic() - self._started_at < WARM_UP_SECONDS

    @property
    def _can_call(self) -> bool:
        return self._lifeline.is_on_time and not self._is_warming_up

    def _standby(self) -> Standby:
        """Rank this lifeline after the working lifelines of gateways that started earlier."""
        now, peers = clock.now(), self.peers
        ahead = sum(p.can_call and (p.node < self._node or not self._can_call) for p in peers)
        replies = (link.last_reply for link in self._links if link.last_reply)
        contacts = dict.fromkeys(contact for reply in replies for contact in reply.contacts)
        rank = ahead + self._is_warming_up
        return Standby(at=now, rank=rank, peers=len(peers), contacts=recent(contacts, now))

    def _update_metrics(self) -> None:
        metrics.SPOOL_PEERS_CONFIGURED.set(sum(not link.is_self for link in self._links))
        metrics.SPOOL_PEERS_REACHABLE.set(len(self.peers))
        backlogs = (link.backlog for link in self._links if link.peer)
        metrics.SPOOL_PEER_BACKLOG.set(max(backlogs, default=0))


async def _any_succeeds(attempts: Collection[asyncio.Future[bool]]) -> bool:
    """Wait for the first True, at most `MAX_WAIT_SECONDS`. The other attempts continue."""
    pending = set(attempts)
    with suppress(TimeoutError):
        async with asyncio.timeout(MAX_WAIT_SECONDS):
            while pending:
                done, pending = await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
                if any(not attempt.cancelled() and attempt.result() for attempt in done):
                    return True
    return False
