"""Request routes as given callers and collect the status codes."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Iterable
from contextlib import nullcontext
from dataclasses import dataclass
from typing import Any

import httpx

from gateway.settings import Portal
from tests.proofs.authorization.callers import Caller, Town
from tests.proofs.authorization.objects import Objects

AT_ONCE = 8
LONGEST_SECONDS = 30.0
WRITES = re.compile(r"^(?!GET )|do[ck]ument|\.pdf|\.zip|/vist")
"""Routes that lock rows. The first read of a generated document renders and stores its PDF."""


@dataclass(frozen=True, eq=False)
class Endpoint:
    """A route and method on one portal, with the payload to send."""

    portal: Portal | None
    """None for a route on both portals."""
    route: str
    """The method and path template, such as `GET /saker/{case_id}`."""
    body: Any = None
    form: Any = None
    given: tuple[tuple[str, str], ...] = ()
    """Placeholder overrides, such as `spare_staff` for `person_id`."""
    last: str = ""
    """What the route destroys, if anything.

    `object`, `others` (the caller's other sessions), `self` (the caller's access) or `firm`. Such
    routes are requested last, in that order.
    """
    query: str = ""

    def filled(self, objects: Objects) -> Endpoint:
        """Return a copy with object ids substituted into the URL and payload."""
        names = {**objects, **{name: objects[other] for name, other in self.given}}
        return Endpoint(
            self.portal,
            self.route.format_map(names)
            + (f"?{self.query.format_map(names)}" if self.query else ""),
            _filled(self.body, names),
            _filled(self.form, names),
        )


def _filled(value: Any, names: Objects) -> Any:
    if isinstance(value, str):
        return value.format_map(names)
    if isinstance(value, dict):
        return {key: _filled(inner, names) for key, inner in value.items()}
    if isinstance(value, list):
        return [_filled(inner, names) for inner in value]
    return value


Question = tuple[Endpoint, str]
"""A route and the name of the caller who requests it."""


def request_all(
    town: Town, objects: Objects, questions: Iterable[Question], *, let_in: bool
) -> dict[Question, int]:
    """Send the requests concurrently and return each status code.

    With `let_in`, writes are serialised: neighbouring routes change the same object and would
    otherwise time out waiting for its lock.
    """

    async def all_of_them() -> dict[Question, int]:
        turns, changing = asyncio.Semaphore(AT_ONCE), asyncio.Lock()
        requested = list(questions)
        base_url = f"http://127.0.0.1:{town.testbed.port}"
        async with httpx.AsyncClient(base_url=base_url, timeout=LONGEST_SECONDS) as http:

            async def one(question: Question) -> int:
                endpoint, who = question
                async with (
                    turns,
                    changing if let_in and WRITES.search(endpoint.route) else nullcontext(),
                ):
                    return await _ask(http, endpoint.filled(objects), town.callers[who])

            answers = await asyncio.gather(*(one(question) for question in requested))
        return dict(zip(requested, answers, strict=True))

    return asyncio.run(all_of_them())


async def _ask(http: httpx.AsyncClient, endpoint: Endpoint, caller: Caller) -> int:
    """Return the status, counting a redirect to the login page as 401.

    The body is not read, because an event stream never ends.
    """
    method, _, path = endpoint.route.partition(" ")
    sent: dict[str, Any] = {}
    if endpoint.form is not None:
        sent["data"] = endpoint.form
    elif method not in ("GET", "DELETE"):
        sent["json"] = endpoint.body or {}
    async with http.stream(method, path, headers=caller.headers(), **sent) as answer:
        to_login = answer.headers.get("location", "").startswith("/logg-inn?til=")
        return 401 if answer.status_code == 303 and to_login else answer.status_code
