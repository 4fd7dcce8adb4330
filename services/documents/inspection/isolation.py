"""The near side of the processes that read strangers' files."""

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
"""For a child that neither works nor ends; one that works is ended after `CPU_SECONDS` of it, which
take several times as long when the machine is busy."""
MAX_REPLY_BYTES = 4 * 1024 * 1024
"""The longest are a survey with its points, and a large picture."""
CHUNK = 64 * 1024


class InspectionFailed(Exception):
    """There is no verdict; the file is suspected."""


class ForkServer:
    """A process that starts others, one at a time. It gets no settings and so has no secrets.

    Raises RuntimeError when it does not start, as when libmagic is missing.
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
            raise RuntimeError("the readers of files do not load")

    def answer(self, request: bytes, file: BinaryIO, out: IO[bytes], most: int) -> None:
        """Write what the child answers before it ends, `most` bytes of it; nothing when it died.

        Raises InspectionFailed after the deadline, OSError when the server is gone.
        """
        reading, writing = os.pipe()
        with io.FileIO(reading) as reply:
            try:
                with Path(f"/proc/self/fd/{file.fileno()}").open("rb") as read_only:
                    fds = [read_only.fileno(), writing]
                    socket.send_fds(self._requests, [request], fds)
            finally:
                os.close(writing)
            _copy_to_end(reply, out, most)

    def close(self) -> None:
        """End it and the child it may have."""
        self._requests.close()
        with suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()


def _copy_to_end(reply: io.FileIO, out: IO[bytes], most: int) -> None:
    """Until the child has ended, so that the next file finds the server free."""
    received, deadline = 0, clock.monotonic() + DEADLINE_SECONDS
    while select.select([reply], [], [], max(0.0, deadline - clock.monotonic()))[0]:
        more = reply.read(CHUNK)
        if not more:
            return
        if received < most:
            received += out.write(more[: most - received])
    raise InspectionFailed("deadline")


idle: queue.SimpleQueue[ForkServer] = queue.SimpleQueue()
"""Servers without a file; as many as there were files at a time."""


def keep_secrets_from_readers() -> None:
    """In production alone: elsewhere the memory of this process is measured from outside."""
    if settings().environment == "production":
        keep_memory_private()


def start_idle_server() -> None:
    """So that the first file need not wait, and a machine that cannot read files says so now."""
    idle.put(ForkServer())


def inspect_isolated(subject: Subject) -> SurveyReport | None:
    """Take the steps of the inspection in a process of the file's own; gives what a survey holds.

    Raises Rejected, and InspectionFailed when that process gave no verdict.
    """
    known = (field.name for field in fields(subject) if field.name != "file")
    about = {name: getattr(subject, name) for name in known}
    said = read_isolated(about, subject.file).decode("ascii", "replace")
    verdict, _, survey = said.partition("\n")
    if verdict in get_args(RejectionReason):
        raise Rejected(cast(RejectionReason, verdict))
    if verdict != "accepted":
        raise InspectionFailed(verdict if verdict.isidentifier() else "no verdict")
    return _report(survey) if subject.expected else None


def _report(said: str) -> SurveyReport:
    """What the process found; a file that was too much for it is accepted all the same."""
    try:
        return SurveyReport.model_validate_json(said)
    except ValidationError:
        code: SurveyFaultCode = "too_complex" if said.endswith("too_complex") else "not_read"
    if code == "not_read":
        log.warning("survey_not_read", problem=said if said.isidentifier() else "no report")
    return SurveyReport(survey=SurveyView.unread(code))


def read_isolated(about: dict[str, Any], file: BinaryIO) -> bytes:
    """What a process of the file's own said of it; empty when it died.

    Raises InspectionFailed when it did not end.
    """
    received = io.BytesIO()
    copy_isolated(about, file, received, MAX_REPLY_BYTES)
    return received.getvalue()


def copy_isolated(about: dict[str, Any], file: BinaryIO, out: IO[bytes], most: int) -> None:
    """The same of an answer that may be long, written as it comes."""
    server = _take_server()
    try:
        server.answer(json.dumps(about).encode(), file, out, most)
    except BaseException:
        server.close()
        raise
    idle.put(server)


def _take_server() -> ForkServer:
    """One that is idle, or a new one."""
    while not idle.empty():
        with suppress(queue.Empty):  # another thread was faster
            server = idle.get_nowait()
            if server.process.poll() is None:
                return server
            server.close()
    return ForkServer()
