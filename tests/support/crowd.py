"""Simulate a burst of concurrent logins while a logged-in user sends requests."""

from __future__ import annotations

import asyncio
import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx

from deploy.local.description import Description
from gateway.platform.rpc import CallTimedOut, Services, ServiceUnavailable
from services.chassis import clock
from services.chassis.messages import Actor
from services.chassis.tokens import TokenSigner
from services.identity.contract.operations.people import ImportPerson
from tests.journeys.visitor import PASSWORD, Visitor
from tests.support import seeded

FIRM = "311153056"
LONGEST_SECONDS = 60.0
TRIES = 10


@dataclass(frozen=True)
class Answer:
    """The status, latency and Retry-After value of one response."""

    status: int
    seconds: float
    retry_after: int


def newcomers(testbed: Description, number: int) -> list[str]:
    """Import `number` firm users with a mobile number and password; return their emails."""
    return asyncio.run(_imported(testbed, number))


async def _imported(testbed: Description, number: int) -> list[str]:
    every = json.loads(Path(testbed.environment_file).read_text())
    token = TokenSigner(every["identity"]["TOKEN_PRIVATE_KEYS"]).sign(
        Actor(audience="system", user_id="crowd", name="Crowd")
    )
    run, first = seeded.word(), int(seeded.digits(7))
    services = Services(testbed.amqp_uris["gateway"])
    await services.start()
    turns = asyncio.Semaphore(4)

    async def one(which: int) -> str:
        email = f"folk{which}-{run}@rorlegger.example"
        request = ImportPerson(
            utility="fjordby",
            name=f"Folk {which}",
            email=email,
            mobile=f"+479{(first + which) % 10_000_000:07d}",
            password=PASSWORD,
            firm_orgnr=FIRM,
            firm_roles=["reader"],
        )
        async with turns:
            for _ in range(TRIES):  # hashing has low priority; the key makes retries safe
                try:
                    await services.call(request, token=token, key=email)
                    return email
                except CallTimedOut, ServiceUnavailable:
                    await asyncio.sleep(1)
        raise TimeoutError(f"identity did not take {email} in")

    try:
        return await asyncio.gather(*(one(which) for which in range(number)))
    finally:
        await services.stop()


@dataclass
class Scene:
    """A load scenario with one logged-in user and a burst of logins."""

    testbed: Description
    worker: Visitor
    path: str = "/api/v1/me"

    def work(self, seconds: float) -> list[Answer]:
        """Return the logged-in user's responses without any other load."""
        return asyncio.run(self._all([], seconds))[1]

    def rush(self, emails: list[str], seconds: float) -> tuple[list[Answer], list[Answer]]:
        """Log all users in at once; return their responses and the logged-in user's."""
        return asyncio.run(self._all(emails, seconds))

    async def _all(self, emails: list[str], seconds: float) -> tuple[list[Answer], list[Answer]]:
        base_url = f"http://127.0.0.1:{self.testbed.port}"
        limits = httpx.Limits(max_connections=300)
        async with httpx.AsyncClient(
            base_url=base_url, timeout=LONGEST_SECONDS, limits=limits
        ) as http:
            working = asyncio.create_task(self._at_work(http, seconds))
            logins = await asyncio.gather(*(self._log_in(http, email) for email in emails))
            return logins, await working

    async def _at_work(self, http: httpx.AsyncClient, seconds: float) -> list[Answer]:
        """Send sequential reads that involve identity and the cases service."""
        ends = clock.monotonic() + seconds
        answers = []
        while clock.monotonic() < ends:
            for path in (self.path, "/api/v1/cases?limit=1"):
                answers.append(await _timed(http, "GET", path, self.worker.headers()))
        return answers

    async def _log_in(self, http: httpx.AsyncClient, email: str) -> Answer:
        host = self.worker.headers()["Host"]
        body = {"email": email, "password": PASSWORD}
        return await _timed(http, "POST", "/api/v1/sessions", {"Host": host}, json=body)


async def _timed(
    http: httpx.AsyncClient, method: str, path: str, headers: dict[str, str], **more: Any
) -> Answer:
    started = clock.monotonic()
    answer = await http.request(method, path, headers=headers, **more)
    retry_after = int(answer.headers.get("retry-after", "0"))
    return Answer(answer.status_code, clock.monotonic() - started, retry_after)
