"""ClamAV client that streams files to clamd over TCP (INSTREAM)."""

from __future__ import annotations

import socket
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress

from services.chassis import clock
from services.documents.domain.virus_answers import Verdict, parse_verdict, signatures_built
from services.documents.settings import documents_settings

CONNECT_SECONDS = 3.0
SCAN_TIMEOUT_SECONDS = 420.0
"""The scan timeout. It exceeds clamd's MaxScanTime plus the time to send a 2 GiB video."""
STILL_WAITING_SECONDS = 20.0
"""The interval between `still_waiting` callbacks, and the timeout for sending one chunk."""
MAX_ANSWER_BYTES = 4096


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
