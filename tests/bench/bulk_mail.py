"""Benchmark mailing a news article to many subscribers during emergency calls.

`BENCH_READERS` sets the number of subscribers (100,000). The mail server accepts everything
immediately, so only the portal's sending rate is measured.
"""

from __future__ import annotations

import os
import smtplib
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from itertools import count

from sqlalchemy import create_engine, text

from deploy.local.description import Description
from deploy.local.ports import assign
from tests.bench.report import Result, quantile
from tests.journeys.conftest import STAFF
from tests.journeys.visitor import Visitor
from tests.proofs.test_emergencies import ON_CALL, time_call
from tests.support.waiting import until

READERS = int(os.environ.get("BENCH_READERS", "100000"))
AIM_RATE, AIM_RING_SECONDS = 500, 5
RINGS_ALONE, SECONDS_BETWEEN_RINGS = 6, 15
ADD = """
INSERT INTO news_reader (utility, email, secret, language, asked_at, confirmed_at)
SELECT 'fjordby', 'leser' || n || '@lesere.example', 'bench-' || n, 'nb', now(), now()
FROM generate_series(1, :readers) n
ON CONFLICT DO NOTHING
"""


class MailServer:
    """A client for the benchmark mail server's counters."""

    def __init__(self, port: int) -> None:
        self.port = port

    def taken(self) -> tuple[int, int]:
        """Return the number of mails accepted and of distinct recipients."""
        with smtplib.SMTP("127.0.0.1", self.port, timeout=30) as server:
            mails, addresses = server.docmd("HELP")[1].split()
        return int(mails), int(addresses)


@contextmanager
def mail_server(seconds_per_mail: float = 0) -> Iterator[MailServer]:
    port = assign(("mail",), {}, ())["mail"]
    process = subprocess.Popen(
        [sys.executable, "-m", "tests.bench.mail_server", str(port), str(seconds_per_mail)]
    )
    made = MailServer(port)
    try:
        until(lambda: _answers(made), what="the mail server")
        yield made
    finally:
        process.terminate()
        process.wait()


def _answers(server: MailServer) -> bool:
    with suppress(OSError):
        return server.taken() == (0, 0)
    return False


def restart(testbed: Description, environment: dict[str, str]) -> None:
    testbed.control.stop("notify")
    testbed.control.start("notify", environment)
    testbed.control.wait_ready("notify")


def time_rings(testbed: Description) -> Iterator[float]:
    """Yield the seconds from report to call for successive reports, alternating utilities."""
    return (time_call(testbed, list(ON_CALL)[number % len(ON_CALL)], number) for number in count())


def call_until(is_over: Callable[[int], bool], rings: Iterator[float]) -> list[float]:
    """Time calls at the permitted rate until `is_over(number of calls)` is true."""
    taken: list[float] = []
    due = time.monotonic()
    while not is_over(len(taken)):
        if time.monotonic() >= due:
            due = time.monotonic() + SECONDS_BETWEEN_RINGS
            taken.append(next(rings))
        time.sleep(0.2)
    return taken


def measure(testbed: Description) -> list[Result]:
    """Measure the time from publication until the last mail is accepted."""
    engine = create_engine(testbed.database_urls["notify"])
    with engine.begin() as connection:
        connection.execute(text(ADD), {"readers": READERS})
    engine.dispose()
    rings = time_rings(testbed)
    with mail_server() as server, Visitor(testbed, "operator", compares=False) as editor:
        editor.log_in_anew(*STAFF["editor"])
        restart(testbed, {"SMTP_PORT": str(server.port), "LOG_FORMAT": "json"})
        try:
            alone = call_until(lambda rung: rung == RINGS_ALONE, rings)
            before, _ = server.taken()
            post = {"title": {"nb": "Til alle"}, "lead": {"nb": "Les."}, "body": {"nb": "Vann."}}
            slug = editor.post("/operator/news", post)["slug"]
            started = time.monotonic()
            editor.post(f"/operator/news/{slug}/publish", {})
            meanwhile = call_until(lambda _: server.taken()[0] - before >= READERS, rings)
            seconds = time.monotonic() - started
            _, addresses = server.taken()
        finally:
            restart(testbed, {})
    return [_result(seconds, addresses, alone, meanwhile)]


def _result(seconds: float, addresses: int, alone: list[float], meanwhile: list[float]) -> Result:
    rate, longest = READERS / seconds, quantile(meanwhile, 0.95)
    return Result(
        f"a post mailed to {READERS:,} readers, while emergencies ring",
        f">= {AIM_RATE}/s handed over, each once, and a phone rings within {AIM_RING_SECONDS} s",
        f"{rate:.0f}/s in {seconds:.0f} s, to {addresses:,} addresses; "
        f"a phone rang after {longest:.2f} s (p95), before {quantile(alone, 0.95):.2f} s",
        rate >= AIM_RATE and addresses == READERS and longest <= AIM_RING_SECONDS,
        {"before": alone, "meanwhile": meanwhile},
        "s",
    )
