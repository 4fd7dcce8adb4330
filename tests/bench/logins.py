"""Benchmark another user's latency, and memory use, during 200 parallel logins.

Each round sends 200 password logins (Argon2id, two hashed at a time) while one user sends
sequential requests. The same requests without logins, in the same run, are the baseline.
"""

from __future__ import annotations

from collections import Counter
from pathlib import Path

from deploy.local.description import Description
from tests.bench.report import Result, quantile
from tests.journeys.visitor import Visitor
from tests.support.crowd import Scene, newcomers

PEOPLE, ROUNDS, SECONDS = 200, 5, 8.0
AIM_SECONDS, AIM_GROWTH_MB = 1.0, 32.0
WATCHED = ("gateway", "identity")
ADMIN = ("admin@rorlegger.example", "+4790000001")


def resident(testbed: Description) -> dict[str, float]:
    """Return each watched process's current RSS in MB."""
    found = {}
    for name in WATCHED:
        status = Path(f"/proc/{testbed.control.pid(name)}/status").read_text()
        line = next(line for line in status.splitlines() if line.startswith("VmRSS"))
        found[name] = int(line.split()[1]) / 1024
    return found


def measure(testbed: Description) -> list[Result]:
    """Alternate between baseline and login bursts, sampling memory after each burst."""
    emails = newcomers(testbed, PEOPLE)
    alone: list[float] = []
    rushed: list[float] = []
    memory: list[dict[str, float]] = []
    output: Counter[int] = Counter()
    with Visitor(testbed) as visitor:
        visitor.log_in_anew(*ADMIN)
        scene = Scene(testbed, visitor)
        for _ in range(ROUNDS):
            alone += [answer.seconds * 1000 for answer in scene.work(SECONDS / 2)]
            logins, work = scene.rush(emails, SECONDS)
            output.update(answer.status for answer in logins)
            rushed += [answer.seconds * 1000 for answer in work]
            memory.append(resident(testbed))
    return [_times(alone, rushed, output), _memory(memory)]


def _times(alone: list[float], rushed: list[float], output: Counter[int]) -> Result:
    p95 = quantile(rushed, 0.95)
    honest = set(output) <= {201, 429, 503} and output.total() == PEOPLE * ROUNDS
    answers = ", ".join(f"{count} x {status}" for status, count in sorted(output.items()))
    return Result(
        f"other requests during {PEOPLE} parallel logins, {ROUNDS} times",
        f"p95 < {AIM_SECONDS:.0f} s, every login answered 201, 429 or 503",
        f"p95 {p95:.0f} ms (alone {quantile(alone, 0.95):.0f} ms); {answers}",
        p95 < AIM_SECONDS * 1000 and honest,
        {"during": rushed, "alone": alone},
    )


def _memory(memory: list[dict[str, float]]) -> Result:
    """Report memory growth after the first burst, which excludes one-time allocations."""
    growth = {name: memory[-1][name] - memory[0][name] for name in WATCHED}
    return Result(
        "memory over the rushes",
        f"grows <= {AIM_GROWTH_MB:.0f} MB from the first to the last",
        "; ".join(f"{name} {grown:+.1f} MB" for name, grown in growth.items()),
        max(growth.values()) <= AIM_GROWTH_MB,
        {name: [taken[name] for taken in memory] for name in WATCHED},
        "MB",
    )
