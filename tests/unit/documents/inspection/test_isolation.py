"""Untrusted files are parsed in a disposable, confined process."""

from __future__ import annotations

import io
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from unittest.mock import Mock

import pytest

from services.documents.inspection import isolation, private_memory
from services.documents.inspection.isolation import ForkServer, InspectionFailed
from tests.support.bombs import jpeg_of_scans, jpeg_of_segments
from tests.unit.documents.isolated import end_servers, verdict
from tests.unit.documents.samples import GOOD, TYPE_CONFUSION

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _servers() -> Iterator[None]:
    yield
    end_servers()


def test_isolated_verdicts_match_the_inspection_steps() -> None:
    assert {verdict(name, content) for name, content in GOOD.items()} == {"accepted"}
    for filename, content, reason in TYPE_CONFUSION.values():
        assert verdict(filename, content) == reason


def test_a_file_that_takes_too_much_time_is_refused_and_the_next_is_read() -> None:
    assert verdict("a.jpg", jpeg_of_segments()) == "too_complex"
    assert verdict("a.pdf", GOOD["PLAN.PDF"]) == "accepted"


@pytest.mark.parametrize(("scans", "said"), [(32, "accepted"), (33, "too_complex")])
def test_jpeg_with_too_many_scans_is_refused_before_decoding(scans: int, said: str) -> None:
    assert verdict("a.jpg", jpeg_of_scans(scans, width=64)) == said


def test_scan_markers_after_the_end_of_a_jpeg_are_ignored() -> None:
    """Phones append a video there, which can contain any byte pair."""
    assert verdict("a.jpg", GOOD["foto.jpg"] + b"\xff\xda" * 100) == "accepted"


def test_a_process_that_ends_without_a_verdict_is_replaced() -> None:
    with pytest.raises(InspectionFailed, match="KeyError"):
        verdict("a.pdf", GOOD["PLAN.PDF"], format="none")
    server = isolation.idle.get()
    os.killpg(server.process.pid, signal.SIGKILL)
    server.process.wait()
    isolation.idle.put(server)

    assert verdict("a.pdf", GOOD["PLAN.PDF"]) == "accepted"


def test_hung_process_is_killed_at_the_deadline(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(isolation, "DEADLINE_SECONDS", 0.1)
    isolation.start_idle_server()
    server = isolation.idle.get()
    os.killpg(server.process.pid, signal.SIGSTOP)
    isolation.idle.put(server)
    with pytest.raises(InspectionFailed, match="deadline"):
        verdict("a.pdf", GOOD["PLAN.PDF"])

    assert server.process.returncode == -signal.SIGKILL


def test_process_inherits_no_environment_variables(monkeypatch: pytest.MonkeyPatch) -> None:
    """The one ignored variable is set by Python itself."""
    monkeypatch.setenv("DATABASE_URL", "postgresql://secret")
    program = (
        "import os, socket, sys\n"
        "if os.environ.keys() <= {'LC_CTYPE'}:\n"
        "    socket.socket(fileno=int(sys.argv[1])).send(b'ready')\n"
    )
    monkeypatch.setattr(isolation, "SERVER", (sys.executable, "-c", program))

    ForkServer().close()


def test_server_that_cannot_start_raises_immediately(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(isolation, "SERVER", (sys.executable, "-c", "raise SystemExit"))
    with pytest.raises(RuntimeError, match="failed to start"):
        isolation.start_idle_server()


def test_failure_to_protect_the_memory_is_raised(monkeypatch: pytest.MonkeyPatch) -> None:
    refusing = Mock(prctl=Mock(return_value=-1))
    monkeypatch.setattr(private_memory, "ctypes", Mock(CDLL=lambda _: refusing))
    with pytest.raises(OSError, match="non-dumpable"):
        private_memory.keep_memory_private()


def test_parser_cannot_read_its_parents_memory() -> None:
    """Both run as the same user, which would otherwise allow it."""
    program = """
import ctypes, os, sys
from services.documents.inspection.private_memory import SET_DUMPABLE, keep_memory_private

def seen():
    inspector = os.getpid()
    reader = os.fork()
    if reader == 0:
        try:
            open(f"/proc/{inspector}/mem", "rb").close()
        except PermissionError:
            os._exit(1)
        os._exit(0)
    return os.waitpid(reader, 0)[1] == 0

if os.getuid() == 0:
    os.setgid(65534)
    os.setuid(65534)
ctypes.CDLL(None).prctl(SET_DUMPABLE, 1)
before = seen()
keep_memory_private()
print(before, seen())
"""
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, check=True)

    assert done.stdout.decode().split() == ["True", "False"]


def test_a_reply_is_cut_at_the_limit_even_when_it_arrives_in_one_read() -> None:
    reading, writing = os.pipe()
    os.write(writing, bytes(1000))
    os.close(writing)
    out = io.BytesIO()

    with io.FileIO(reading) as reply:
        isolation._copy_to_end(reply, out, 100)

    assert out.tell() == 100
