"""Replication to one peer: urgent copies first, then anti-entropy."""

from __future__ import annotations

import asyncio
import heapq
from collections import deque
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress

from gateway.emergency.replication.copies import Copies
from gateway.emergency.replication.messages import MAX_BUNDLES, MAX_OFFERS, Holding, Reply, Request
from gateway.emergency.replication.transport import PeerFailed
from services.chassis import clock
from services.chassis.logging import logger

log = logger(__name__)
PING_SECONDS = 0.5
LONGEST_RETRY_SECONDS = 5.0
CATCH_UP_BATCH = 20
"""Bundles per anti-entropy request. An urgent copy may have to wait for one such request."""
FULL_COMPARISON_SECONDS = 300.0
"""Interval at which everything is offered again, in case the peer's disk lost a file."""

Exchange = Callable[[str, Request], Awaitable[Reply]]


class Link:
    """Offers this spool's inventory to one peer, and sends the bundles that the peer wants.

    One request is in flight at a time, so reports that arrive meanwhile share the next one.
    """

    def __init__(self, url: str, node: str, copies: Copies, exchange: Exchange) -> None:
        self.url = url
        self.last_reply: Reply | None = None
        self.is_down = False
        """Whether the last exchange failed."""
        self._node = node
        self._copies = copies
        self._exchange = exchange
        self._wake = asyncio.Event()
        self._urgent: deque[tuple[Sequence[str], asyncio.Future[bool]]] = deque()
        self._compared: Mapping[str, Holding] = {}
        """The inventory from which `_to_offer` was last updated."""
        self._compared_fully_at = clock.monotonic()
        self._to_offer: dict[str, Holding] = {}
        self._to_send: dict[str, Holding] = {}

    @property
    def is_self(self) -> bool:
        """Whether the URL has turned out to be this gateway's own."""
        return self.last_reply is not None and self.last_reply.node == self._node

    @property
    def peer(self) -> Reply | None:
        """The peer's last reply, if it is reachable."""
        return None if self.is_down or self.is_self else self.last_reply

    @property
    def backlog(self) -> int:
        """The number of references that are still to be offered or sent."""
        return len(self._to_offer) + len(self._to_send)

    def wake(self) -> None:
        """Start the next exchange now."""
        self._wake.set()

    def send_now(self, references: Sequence[str]) -> asyncio.Future[bool]:
        """Send bundles ahead of the backlog. The future says whether the peer stored them."""
        stored = asyncio.get_running_loop().create_future()
        if self.is_down or self.is_self:
            stored.set_result(False)
        else:
            self._urgent.append((references[:MAX_BUNDLES], stored))
            self.wake()
        return stored

    async def run(self) -> None:
        """Replicate until cancelled, with back-off while the peer is down."""
        pause = PING_SECONDS
        while not self.is_self:
            self._wake.clear()
            try:
                await self._round()
            except Exception as problem:
                self._fail(problem)
            pause = min(pause * 2, LONGEST_RETRY_SECONDS) if self.is_down else PING_SECONDS
            if self.is_down or not (self._urgent or self.backlog):
                with suppress(TimeoutError):
                    async with asyncio.timeout(pause):
                        await self._wake.wait()
        self._release_urgent()

    async def _round(self) -> None:
        self._compare()
        waiting, references = self._take_urgent()
        # A peer that is down gets empty requests, so that it costs no disk reads.
        is_catching_up = not (waiting or self.is_down)
        sending = _newest(self._to_send, CATCH_UP_BATCH) if is_catching_up else {}
        offers = _newest(self._to_offer, MAX_OFFERS) if is_catching_up else {}
        references += sending
        is_stored = False
        try:
            bundles = (
                await asyncio.to_thread(self._copies.bundles, references) if references else []
            )
            request = Request(node=self._node, offers=offers, bundles=bundles)
            reply = await self._exchange(self.url, request)
            is_stored = reply.node != self._node
        finally:
            for stored in waiting:
                stored.set_result(is_stored)
        for reference in sending:
            del self._to_send[reference]
        for reference in offers:
            del self._to_offer[reference]
        self._to_send |= {each: offers[each] for each in reply.wanted if each in offers}
        self._succeed(reply)

    def _take_urgent(self) -> tuple[list[asyncio.Future[bool]], list[str]]:
        waiting: list[asyncio.Future[bool]] = []
        references: list[str] = []
        while self._urgent and len(references) + len(self._urgent[0][0]) <= MAX_BUNDLES:
            more, stored = self._urgent.popleft()
            references += more
            waiting.append(stored)
        return waiting, references

    def _compare(self) -> None:
        """Queue an offer for every reference that has changed since the last round."""
        if clock.monotonic() - self._compared_fully_at > FULL_COMPARISON_SECONDS:
            self._offer_everything()
        inventory, before = self._copies.inventory, self._compared
        if inventory is not before:
            self._to_offer |= {
                r: held for r, held in inventory.items() if before.get(r) is not held
            }
            self._compared = inventory

    def _offer_everything(self) -> None:
        self._compared_fully_at = clock.monotonic()
        self._compared = self._copies.inventory
        self._to_offer = dict(self._compared)

    def _succeed(self, reply: Reply) -> None:
        is_new_process = self.last_reply is None or self.last_reply.node != reply.node
        if reply.node != self._node and (is_new_process or self.is_down):
            log.info("spool_peer_reachable", peer=self.url)
        self.last_reply, self.is_down = reply, False
        if is_new_process:  # its volume may be new too
            self._offer_everything()

    def _fail(self, problem: Exception) -> None:
        if not isinstance(problem, PeerFailed):
            log.error("spool_replication_failed", peer=self.url, exc_info=problem)
        elif not self.is_down:
            log.warning("spool_peer_unreachable", peer=self.url, problem=str(problem))
        self.is_down = True
        self._release_urgent()

    def _release_urgent(self) -> None:
        while self._urgent:
            self._urgent.popleft()[1].set_result(False)


def _newest(holdings: dict[str, Holding], count: int) -> dict[str, Holding]:
    return dict(heapq.nlargest(count, holdings.items(), key=lambda item: item[1].written_at))
