"""`python -m deploy.local.seed`: load the small demo through the running services.

It has accounts, news and seminars, and no cases. Every call has its own idempotency key, so an
interrupted run can be repeated. Production settings are refused.
"""

from __future__ import annotations

import asyncio
import os
import sys
from pathlib import Path
from typing import Any, get_args

from deploy.local.demo import sending
from deploy.local.demo.world import (
    UTILITY,
    read_world,
    roster_steps,
    seminar_plan,
    seminar_steps,
    staff_steps,
    system_steps,
    write_accounts,
)
from gateway.platform.rpc import CallFailed, RemoteRefusal, Services
from services.chassis import clock
from services.chassis.messages import Actor, Request, confirming
from services.chassis.tokens import TokenSigner
from services.identity.contract.operations.people import ImportPerson
from services.identity.contract.types.enums import StaffRole

RETRY_SECONDS = 60.0
DUPLICATE_CODES = {"AlreadyDone", "SlugTaken", "FirmKnown"}
RETRYABLE_CODES = {"NotADutyOfficer"}
"""Error codes that are retried because a service has not yet consumed another's event."""


class Seed:
    """Calls the services as the system, and as an editor for the news."""

    def __init__(self, services: Services, signer: TokenSigner) -> None:
        self._services = services
        self._signer = signer

    def _token(self, utility: str, audience: str) -> str:
        return self._signer.sign(
            Actor(
                audience="operator" if audience == "operator" else "system",
                user_id="seed",
                name="Demo",
                utility=utility,
                roles=frozenset(get_args(StaffRole)),
            )
        )

    async def send(self, key: str, request: Request[Any], utility: str, audience: str) -> Any:
        """Call a service and return its response, retrying while the services start."""
        ends = clock.monotonic() + RETRY_SECONDS
        token = self._token(utility, audience)
        while True:
            try:
                return await self._services.call(
                    request, token=token, key=f"seed:{key}", trace="seed"
                )
            except RemoteRefusal as refusal:
                if refusal.code in DUPLICATE_CODES:
                    return None
                if refusal.code in sending.UNREAD and clock.monotonic() < ends:
                    query, field = sending.reading(request, utility)
                    subject = await self.send(key, query, utility, audience)
                    request = sending.with_version(request, getattr(subject, field))
                    continue
                if confirmed := confirming(request, refusal.errors):
                    request = confirmed
                    continue
                waits = refusal.kind == "unavailable" or refusal.code in RETRYABLE_CODES
                if not waits or clock.monotonic() > ends:
                    raise
            except CallFailed:
                if clock.monotonic() > ends:
                    raise
            await asyncio.sleep(0.3)


async def plan_seminars(seed: Seed, world: dict[str, Any]) -> None:
    """Create and publish each seminar."""
    for item in world["seminars"]:
        planned = await seed.send(*seminar_plan(item), UTILITY, "operator")
        for key, request in seminar_steps(item, planned.slug):
            await seed.send(key, request, UTILITY, "operator")


async def load(seed: Seed, world: dict[str, Any]) -> None:
    """Send every seed request. Duplicates are ignored; any other error stops the run."""
    people = {}
    for key, request in system_steps(world):
        utility = getattr(request, "utility", "") or key
        answer = await seed.send(key, request, utility, "system")
        if isinstance(request, ImportPerson):
            people[request.email] = answer.person_id
    for key, request in (*staff_steps(world), *roster_steps(world, people)):
        await seed.send(key, request, UTILITY, "operator")
    await plan_seminars(seed, world)


async def run(world: dict[str, Any]) -> None:
    """Load the demo over the broker."""
    services = Services(os.environ["AMQP_URI"])
    await services.start()
    try:
        await load(Seed(services, TokenSigner(os.environ["TOKEN_PRIVATE_KEYS"])), world)
    finally:
        await services.stop()


def main() -> None:
    """Refuse outside the sandbox; otherwise load the demo and list its accounts."""
    if os.environ.get("ENVIRONMENT") != "sandbox":
        sys.exit("Demo data is for the sandbox only.")
    world = read_world()
    asyncio.run(run(world))
    if accounts := os.environ.get("DEMO_ACCOUNTS"):
        write_accounts(Path(accounts), world)


if __name__ == "__main__":
    main()
