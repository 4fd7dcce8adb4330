"""ClamAV client that streams files to clamd over TCP (INSTREAM)."""

from __future__ import annotations

import re
import socket
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from typing import NamedTuple

from services.chassis import clock
from services.documents.contract.types import RejectionReason
from services.documents.settings import documents_settings

_FOUND = re.compile(r"stream: (\S+) FOUND")
_INCOMPLETE_SCAN_REASONS: dict[str, RejectionReason] = {
    "Heuristics.Encrypted.": "encrypted",
    "Heuristics.Limits.Exceeded.MaxScanTime": "too_complex",
    "Heuristics.Limits.Exceeded": "nested",
    "Portal.Unseen.": "nested",
}
"""Prefixes of ClamAV findings that mean a file could not be scanned completely.

`Portal.Unseen.` comes from our own signatures in `deploy/clamav/unseen.ndb`.
"""
CONNECT_SECONDS = 3.0
SCAN_TIMEOUT_SECONDS = 420.0
"""The scan timeout. It exceeds clamd's MaxScanTime plus the time to send a 2 GiB video."""
STILL_WAITING_SECONDS = 20.0
"""The interval between `still_waiting` callbacks, and the timeout for sending one chunk."""
MAX_ANSWER_BYTES = 4096


class Verdict(NamedTuple):
    """A scan result: the rejection reason (None if clean) and the scanner's name for the
    finding.
    """

    reason: RejectionReason | None
    finding: str = ""


def parse_verdict(answer: str) -> Verdict | None:
    """Parse a ClamAV scan reply into a verdict, or return None if it is not recognised."""
    if answer == "stream: OK":
        return Verdict(None)
    if answer.startswith("INSTREAM size limit exceeded"):
        return Verdict("too_complex", answer)
    found = _FOUND.fullmatch(answer)
    if found is None:
        return None
    for beginning, reason in _INCOMPLETE_SCAN_REASONS.items():
        if found[1].startswith(beginning):
            return Verdict(reason, found[1])
    return Verdict("infected", found[1])


def signatures_built(version: str) -> datetime | None:
    """Parse the signatures' build time from `ClamAV 1.4.6/27500/Sat Dec 26 09:00:00 2026`.

    Return None if the scanner has not loaded the `daily` database. The time is the scanner's local
    time, read as UTC.
    """
    try:
        return datetime.strptime(version.rpartition("/")[2], "%a %b %d %H:%M:%S %Y").replace(
            tzinfo=UTC
        )
    except ValueError:
        return None


class NoAnswer(Exception):
    """The scanner is unavailable or its reply is invalid, so the file has not been scanned."""


def signatures() -> str:
    """Return the versions of the scanner and its signatures. Raises NoAnswer.

    clamd also starts with only a custom signature file, and would then pass every virus.
    """
    with _connected() as connection:
        connection.sendall(b"zVERSION\0")
        answer = _read_answer(connection, clock.monotonic() + CONNECT_SECONDS)
    if not answer.startswith("ClamAV "):
        raise NoAnswer("no version")
    if signatures_built(answer) is None:
        raise NoAnswer("no signature database")
    return answer


def scan(chunks: Iterable[bytes], still_waiting: Callable[[], None]) -> Verdict:
    """Scan a file with ClamAV and return the verdict. Raises NoAnswer.

    `still_waiting` is called periodically while the scan runs.
    """
    deadline = clock.monotonic() + SCAN_TIMEOUT_SECONDS
    with _connected() as connection:
        connection.settimeout(STILL_WAITING_SECONDS)
        with suppress(ConnectionError):  # clamd closes early on an oversized file but replies
            connection.sendall(b"zINSTREAM\0")
            for chunk in filter(None, chunks):  # a length of zero would end the stream
                connection.sendall(len(chunk).to_bytes(4, "big") + chunk)
                _ensure_before(deadline)
            connection.sendall(bytes(4))
        answer = _read_answer(connection, deadline, still_waiting)
    verdict = parse_verdict(answer)
    if verdict is None:
        raise NoAnswer(answer)
    return verdict


@contextmanager
def _connected() -> Iterator[socket.socket]:
    host, _, port = documents_settings().virus_scanner.rpartition(":")
    try:
        with socket.create_connection((host, int(port)), CONNECT_SECONDS) as connection:
            yield connection
    except OSError as problem:
        raise NoAnswer(type(problem).__name__) from problem


def _read_answer(
    connection: socket.socket, deadline: float, still_waiting: Callable[[], None] = lambda: None
) -> str:
    """Read a NUL-terminated reply. Raises NoAnswer if it is truncated or late."""
    answer = b""
    while not answer.endswith(b"\0"):
        _ensure_before(deadline)
        try:
            more = connection.recv(MAX_ANSWER_BYTES)
        except TimeoutError:
            still_waiting()
            continue
        answer += more
        if not more or len(answer) > MAX_ANSWER_BYTES:
            raise NoAnswer("cut off")
    return answer[:-1].decode("ascii", "replace")


def _ensure_before(deadline: float) -> None:
    if clock.monotonic() > deadline:
        raise NoAnswer("deadline")
