"""Anonymous attackers that each repeat one attack from their own IP, and a malicious firm."""

from __future__ import annotations

import asyncio
import json
import os
from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from random import Random
from typing import Any

from tests.bench.people import Person
from tests.bench.plain_http import Answered, PlainHttp
from tests.support import seeded
from tests.support.hostile_files import HostileFiles, progressive_jpeg
from tests.support.inputs import jpeg_trench_photo, pdf_fdv_separator

ADDRESSES = 50
ANONYMOUS = 45
"""How many of the IP addresses are anonymous. The malicious firm uploads files from the others."""
PAUSE_SECONDS = 1.5
"""The mean of the random pause between an attacker's requests."""
LAST = 19
"""The attackers' `nice` value: the lowest CPU priority."""
Way = Callable[[PlainHttp], Awaitable[Answered]]


def _json(body: object) -> bytes:
    return json.dumps(body).encode()


async def _flood_pages(http: PlainHttp) -> Answered:
    """Request the full front page."""
    return await http.request("GET", "/")


async def _search_firms(http: PlainHttp) -> Answered:
    """Search the firm register with a random prefix."""
    return await http.request("GET", f"/api/v1/firms?q=r{seeded.word(3)}")


async def _guess_passwords(http: PlainHttp) -> Answered:
    """Try a wrong password for a known or a guessed account."""
    local_part = seeded.generator().choice(("montor", f"post{seeded.word(4)}"))
    body = {"email": f"{local_part}@rorlegger.example", "password": f"wrong-{seeded.word(12)}"}
    return await http.request("POST", "/api/v1/sessions", _json(body))


async def _guess_sessions(http: PlainHttp) -> Answered:
    """Send a random session token."""
    return await http.request("GET", "/api/v1/me", Authorization=f"Bearer {seeded.identifier()}")


async def _send_heavy_body(http: PlainHttp) -> Answered:
    """Send a body with 5,000 unknown fields."""
    fields = dict.fromkeys([f"a{number}" for number in range(5000)], 1)
    return await http.request("POST", "/api/v1/emergencies", _json(fields))


async def _report_falsely(http: PlainHttp) -> Answered:
    """Submit a false emergency report."""
    body = emergency(f"falsk {seeded.word(6)}")
    return await http.request(
        "POST", "/api/v1/emergencies", _json(body), Idempotency_Key=seeded.identifier()
    )


WAYS = (
    _report_falsely,
    _flood_pages,
    _guess_passwords,
    _search_firms,
    _send_heavy_body,
    _guess_sessions,
    _report_falsely,
)


def emergency(marker: str) -> dict[str, object]:
    """Return a report whose address contains `marker`, to identify the resulting call or SMS."""
    return {
        "place": {"address": f"Eksempelveien {marker}"},
        "description": f"Vann fosser ut av veien ved {marker}.",
        "severity": 1,
        "reporter": {"name": "Ola Forbi", "phone": "+4790000055", "role": "other"},
    }


@dataclass
class Attack:
    """Runs all attackers concurrently and counts their responses."""

    port: int
    host: str
    firm: Person
    answers: Counter[str] = field(default_factory=Counter)

    async def run(self, stop: asyncio.Event) -> None:
        """Attack until `stop` is set, from fifty IP addresses given in X-Forwarded-For."""
        anonymous = [(WAYS[n % len(WAYS)], {"Host": self.host}) for n in range(ANONYMOUS)]
        firm = [(_hostile_uploads(n), self.firm.headers) for n in range(ANONYMOUS, ADDRESSES)]
        await asyncio.gather(
            *(
                self._repeat(way, {**headers, **_from_address(number)}, stop)
                for number, (way, headers) in enumerate([*anonymous, *firm])
            )
        )

    async def _repeat(self, way: Way, headers: dict[str, str], stop: asyncio.Event) -> None:
        """Repeat one attack, reconnecting if the gateway closes the connection."""
        http, name = PlainHttp(self.port, headers), way.__name__.strip("_")
        while not stop.is_set():
            try:
                self.answers[f"{name} {(await way(http)).status}"] += 1
            except OSError, asyncio.IncompleteReadError, IndexError:
                self.answers[f"{name} hung up"] += 1
                await http.close()
                http = PlainHttp(self.port, headers)
            await asyncio.sleep(seeded.generator().expovariate(1 / PAUSE_SECONDS))
        await http.close()


def _hostile_uploads(seed: int) -> Way:
    """Return an attack that uploads one mutated file at a time to a draft of the malicious firm."""
    originals = {
        "plan.pdf": pdf_fdv_separator(),
        "foto.jpg": jpeg_trench_photo(),
        "skannet.jpg": progressive_jpeg(),
    }
    files, key = HostileFiles(originals, Random(seed)), seeded.identifier()
    draft: dict[str, Any] = {}

    async def hostile_file(http: PlainHttp) -> Answered:
        if not draft:
            created = await _post(http, "/api/v1/cases", {"type": "FORH"}, key)
            if created.status >= 400:
                return created
            draft.update(json.loads(created.body))
        name, content = files.next()
        body = {"filename": name, "size": len(content), "kind": "ANNET"}
        begun = await _post(http, f"/api/v1/cases/{draft['case_id']}/uploads", body)
        if begun.status >= 400:
            return begun
        upload = json.loads(begun.body)
        for part in upload["parts"]:
            start = (part["number"] - 1) * upload["part_size"]
            await http.request("PUT", part["url"], content[start : start + part["size"]])
        return await _post(http, f"/api/v1/uploads/{upload['upload_id']}/complete", {})

    return hostile_file


def attack_for(seconds: float, attack: Attack) -> Counter[str]:
    """Run the attack and return the response counts.

    Call it in a separate process: it lowers the CPU priority, since real attackers do not share the
    server's cores.
    """
    os.nice(LAST)

    async def run() -> None:
        stop = asyncio.Event()
        asyncio.get_running_loop().call_later(seconds, stop.set)
        await attack.run(stop)

    asyncio.run(run())
    return attack.answers


def _from_address(number: int) -> dict[str, str]:
    return {"X-Forwarded-For": f"198.51.100.{number + 1}"}


async def _post(http: PlainHttp, path: str, body: object, key: str = "") -> Answered:
    return await http.request("POST", path, _json(body), Idempotency_Key=key or seeded.identifier())
