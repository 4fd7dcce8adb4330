"""Benchmark a 1 GB upload and download against a plain copy over loopback HTTP.

The baseline (`copy_server`) uses the same client, part size and web stack. The benchmark runs with
the folder store, and with S3 if Debian's Ceph is installed.
"""

from __future__ import annotations

import http.client
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from deploy.local.description import Description
from deploy.local.failure import CannotStart
from deploy.local.ports import assign
from services.documents.contract.parts import PART_SIZE
from tests.bench.report import Result
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.visitor import Visitor
from tests.support.s3_server import S3Server
from tests.support.waiting import until
from tests.unit.documents.samples import mp4

MEBIBYTE = 1024 * 1024
SIZE, ROUNDS = 1024 * MEBIBYTE, 3
AIM_SHARE, AIM_GROWTH_MB = 0.6, 32
WATCHED = ("gateway", "documents")
STORING = (*WATCHED, "documents-inspector")
WHOLE = "whole"
"""The name of the file that the baseline server serves for download."""
S3_ROOM = 6 * 1024 * MEBIBYTE


@dataclass
class Rates:
    """The throughput of each round in MB/s, and each process's memory growth in MB."""

    up: list[float] = field(default_factory=list)
    down: list[float] = field(default_factory=list)
    copied_up: list[float] = field(default_factory=list)
    copied_down: list[float] = field(default_factory=list)
    grown: dict[str, list[float]] = field(default_factory=lambda: {name: [] for name in WATCHED})


def measure(testbed: Description) -> list[Result]:
    """Measure with the configured store, then with S3."""
    with tempfile.TemporaryDirectory(dir=testbed.data_dir) as folder, _copier(Path(folder)) as port:
        with Path(folder, WHOLE).open("wb") as whole:
            whole.truncate(SIZE)
        results = _results("folder store", _rates(testbed, port))
        with suppress(CannotStart), S3Server(_made(folder, "s3"), room=S3_ROOM) as server:
            _restart(testbed, {"OBJECT_STORE": server.bucket("bench")})
            try:
                results += _results("S3 (Ceph, in memory)", _rates(testbed, port))
            finally:
                _restart(testbed, {})
    return results


def _made(folder: str, name: str) -> Path:
    made = Path(folder, name)
    made.mkdir()
    return made


def _restart(testbed: Description, environment: dict[str, str]) -> None:
    for name in STORING:
        testbed.control.stop(name)
        testbed.control.start(name, environment)
    for name in STORING:
        testbed.control.wait_ready(name)


@contextmanager
def _copier(folder: Path) -> Iterator[int]:
    port = assign(("copier",), {}, ())["copier"]
    server = subprocess.Popen(
        [sys.executable, "-m", "tests.bench.copy_server", str(folder), str(port)]
    )
    try:
        until(lambda: _listens(port), what="the copying server")
        yield port
    finally:
        server.terminate()
        server.wait()


def _listens(port: int) -> bool:
    with suppress(OSError):
        http.client.HTTPConnection("127.0.0.1", port, timeout=1).connect()
        return True
    return False


def _rates(testbed: Description, port: int) -> Rates:
    rates, block = Rates(), mp4().ljust(PART_SIZE, b"\0")
    copies = [f"http://127.0.0.1:{port}/{number}" for number in range(SIZE // PART_SIZE)]
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        case_id = firm.post("/cases", {"type": "VMAL"})["case_id"]
        for _ in range(ROUNDS):
            rates.copied_up.append(_rate(partial(_put, copies, port, block)))
            rates.copied_down.append(_rate(partial(_get, f"/{WHOLE}", port, {})))
            with _growth(testbed, rates):
                document = _measured_upload(firm, case_id, testbed.port, block, rates)
            inspected = partial(_is_accepted, firm, document)
            until(inspected, within=300, what="inspection")
            content = f"/api/v1/documents/{document}/content"
            with _growth(testbed, rates):
                rates.down.append(_rate(partial(_get, content, testbed.port, firm.headers())))
            firm.request_json("DELETE", f"/cases/{case_id}/files/{document}")
    return rates


def _is_accepted(firm: Visitor, document: str) -> bool:
    return bool(firm.get(f"/documents/{document}")["state"] == "accepted")


def _measured_upload(firm: Visitor, case_id: str, port: int, block: bytes, rates: Rates) -> str:
    """Upload the file, record the transfer rate, and return the document's id."""
    announced = {"filename": "rør.mp4", "size": SIZE, "kind": "RORINSPEKSJON"}
    upload = firm.post(f"/cases/{case_id}/uploads", announced)
    parts = [part["url"] for part in upload["parts"]]
    rates.up.append(_rate(partial(_put, parts, port, block)))
    return str(firm.post(f"/uploads/{upload['upload_id']}/complete")["document_id"])


def _rate(move: Callable[[], None]) -> float:
    started = time.perf_counter()
    move()
    return SIZE / MEBIBYTE / (time.perf_counter() - started)


def _put(urls: list[str], port: int, block: bytes) -> None:
    """Upload the parts sequentially over one connection."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=120)
    for url in urls:
        address = urlsplit(url)
        target = f"{address.path}?{address.query}" if address.query else address.path
        connection.request("PUT", target, body=block, headers={"Host": address.netloc})
        answer = connection.getresponse()
        answer.read()
        assert answer.status == 204, answer.status
    connection.close()


def _get(path: str, port: int, headers: dict[str, str]) -> None:
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=120)
    connection.request("GET", path, headers=headers)
    answer, buffer, received = connection.getresponse(), bytearray(MEBIBYTE), 0
    while count := answer.readinto(buffer):
        received += count
    connection.close()
    assert (answer.status, received) == (200, SIZE)


@contextmanager
def _growth(testbed: Description, rates: Rates) -> Iterator[None]:
    """Record each process's peak memory growth during the block, in MB."""
    pids = {name: testbed.control.pid(name) for name in WATCHED}
    for pid in pids.values():
        Path(f"/proc/{pid}/clear_refs").write_text("5")  # resets the peak RSS counter
    before = {name: _memory(pid, "VmRSS") for name, pid in pids.items()}
    yield
    for name, pid in pids.items():
        rates.grown[name].append(_memory(pid, "VmHWM") - before[name])


def _memory(pid: int | None, what: str) -> float:
    status = Path(f"/proc/{pid}/status").read_text()
    line = next(line for line in status.splitlines() if line.startswith(what))
    return int(line.split()[1]) / 1024


def _results(store: str, rates: Rates) -> list[Result]:
    results = []
    for way, ours, copied in (
        ("upload", rates.up, rates.copied_up),
        ("download", rates.down, rates.copied_down),
    ):
        share = statistics.median(ours) / statistics.median(copied)
        results.append(
            Result(
                f"1 GB {way}, {store}",
                f">= {AIM_SHARE:.0%} of the rate of copying the same bytes over loopback HTTP",
                f"{statistics.median(ours):.0f} MB/s, {share:.0%} of the copy's "
                f"{statistics.median(copied):.0f}",
                share >= AIM_SHARE,
                {way: ours, "copied": copied},
                "MB/s",
            )
        )
    most = {name: max(grown) for name, grown in rates.grown.items()}
    results.append(
        Result(
            f"memory added by it, {store}",
            f"<= {AIM_GROWTH_MB} MB per process",
            "; ".join(f"{name} {grown:.0f} MB" for name, grown in most.items()),
            max(most.values()) <= AIM_GROWTH_MB,
            rates.grown,
            "MB",
        )
    )
    return results
