"""Client of the fork server, which parses untrusted files in sandboxed processes."""

from __future__ import annotations

import io
import json
import os
import queue
import select
import signal
import socket
import subprocess
import sys
from contextlib import suppress
from dataclasses import fields
from pathlib import Path
from typing import IO, Any, BinaryIO, cast, get_args

from pydantic import ValidationError

from services.chassis import clock
from services.chassis.logging import logger
from services.chassis.settings import settings
from services.documents.contract.surveys import SurveyFaultCode, SurveyReport, SurveyView
from services.documents.contract.types import RejectionReason
from services.documents.inspection.private_memory import keep_memory_private
from services.documents.inspection.subject import Rejected, Subject

log = logger(__name__)
SERVER = (sys.executable, "-m", "services.documents.inspection.fork_server")
ROOT = Path(__file__).parents[3]
DEADLINE_SECONDS = 60.0
"""The wall-clock timeout for a hung child.

A busy child is killed after `CPU_SECONDS` of CPU time, which can take several times as long on a
loaded machine.
"""
MAX_REPLY_BYTES = 4 * 1024 * 1024
"""The reply size limit. The largest replies are survey reports and large page images."""
CHUNK = 64 * 1024


class InspectionFailed(Exception):
    """The sandboxed process gave no verdict, possibly because of the file."""


class ForkServer:
    """A handle to a fork server, which runs one child at a time.

    The server gets an empty environment and therefore no secrets. Raises RuntimeError if it fails
    to start, for example because libmagic is missing.
    """

    def __init__(self) -> None:
        self._requests, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        with theirs:
            self.process = subprocess.Popen(
                [*SERVER, str(theirs.fileno())],
                cwd=ROOT,
                env={},
                pass_fds=[theirs.fileno()],
                start_new_session=True,
            )
        if not self._requests.recv(CHUNK):
            self.close()
            raise RuntimeError("the fork server failed to start")

    def answer(
        self, request: bytes, file: BinaryIO, out: IO[bytes], max_bytes: int, seconds: float = 0
    ) -> None:
        """Send a request and copy the child's reply, up to the byte limit, to `out`.

        Nothing is written if the child crashed. Raises InspectionFailed on timeout and OSError if
        the server has exited.
        """
        reading, writing = os.pipe()
        with io.FileIO(reading) as reply:
            try:
                with Path(f"/proc/self/fd/{file.fileno()}").open("rb") as read_only:
                    fds = [read_only.fileno(), writing]
                    socket.send_fds(self._requests, [request], fds)
            finally:
                os.close(writing)
            _copy_to_end(reply, out, max_bytes, seconds)

    def close(self) -> None:
        """Kill the server and any running child."""
        self._requests.close()
        with suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()


def _copy_to_end(reply: io.FileIO, out: IO[bytes], max_bytes: int, seconds: float = 0) -> None:
    """Copy the reply, draining it until the child exits so that the server is free again."""
    received, deadline = 0, clock.monotonic() + (seconds or DEADLINE_SECONDS)
    while select.select([reply], [], [], max(0.0, deadline - clock.monotonic()))[0]:
        more = reply.read(CHUNK)
        if not more:
            return
        if received < max_bytes:
            received += out.write(more[: max_bytes - received])
    raise InspectionFailed("deadline")


idle: queue.SimpleQueue[ForkServer] = queue.SimpleQueue()
"""The pool of idle fork servers. It grows to the peak number of concurrent files."""


def protect_process_memory() -> None:
    """Protect this process's memory from the parsers.

    Production only, as it blocks memory measurement.
    """
    if settings().environment == "production":
        keep_memory_private()


def start_idle_server() -> None:
    """Start a fork server early, to spare the first file the wait and fail fast on a broken
    install.
    """
    idle.put(ForkServer())


def inspect_isolated(subject: Subject) -> SurveyReport | None:
    """Inspect a file in a sandboxed process and return its survey report, if it is a survey.

    Raises Rejected, or InspectionFailed if the process gave no verdict.
    """
    known = (field.name for field in fields(subject) if field.name != "file")
    about = {name: getattr(subject, name) for name in known}
    output = read_isolated(about, subject.file).decode("ascii", "replace")
    verdict, _, survey = output.partition("\n")
    if verdict in get_args(RejectionReason):
        raise Rejected(cast(RejectionReason, verdict))
    if verdict != "accepted":
        raise InspectionFailed(verdict if verdict.isidentifier() else "no verdict")
    return _report(survey) if subject.expected else None


def _report(output: str) -> SurveyReport:
    """Parse the child's survey report. A parser failure becomes a finding, not a rejection."""
    try:
        return SurveyReport.model_validate_json(output)
    except ValidationError:
        code: SurveyFaultCode = "too_complex" if output.endswith("too_complex") else "not_read"
    if code == "not_read":
        log.warning("survey_not_read", problem=output if output.isidentifier() else "no report")
    return SurveyReport(survey=SurveyView.unread(code))


def read_isolated(about: dict[str, Any], file: BinaryIO) -> bytes:
    """Run a request in a sandboxed process and return its reply, which is empty if it crashed.

    Raises InspectionFailed on timeout.
    """
    received = io.BytesIO()
    copy_isolated(about, file, received, MAX_REPLY_BYTES)
    return received.getvalue()


def copy_isolated(
    about: dict[str, Any], file: BinaryIO, out: IO[bytes], max_bytes: int, seconds: float = 0
) -> None:
    """Run a request in a sandboxed process and stream its reply to `out`.

    `seconds` replaces the default timeout.
    """
    server = _take_server()
    try:
        server.answer(json.dumps(about).encode(), file, out, max_bytes, seconds)
    except BaseException:
        server.close()
        raise
    idle.put(server)


def _take_server() -> ForkServer:
    """Take a live fork server from the pool, or start a new one."""
    while not idle.empty():
        with suppress(queue.Empty):  # another thread took the last idle server
            server = idle.get_nowait()
            if server.process.poll() is None:
                return server
            server.close()
    return ForkServer()
