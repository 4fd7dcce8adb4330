"""`python -m services.documents.inspection.fork_server FD`: each file is read in its own process.

This process loads the readers once and never looks at a file itself. It forks for each one, which
takes milliseconds, and the child ends with its verdict. What a file does to its reader ends there.
"""

from __future__ import annotations

import gc
import json
import os
import resource
import signal
import socket
import sys
from typing import Any, BinaryIO

import magic
from PIL import Image

from services.documents.inspection import as_pdf, binding, office, page_pictures
from services.documents.inspection.inspect import inspect
from services.documents.inspection.private_memory import keep_memory_private
from services.documents.inspection.subject import Rejected, Subject
from services.documents.inspection.whole import WHOLE
from services.documents.surveys import survey
from services.documents.surveys.checks import Expected

ACCEPTED = b"accepted"
MAX_REQUEST_BYTES = 128 * 1024
"""As long as that of a case of many documents, with their names."""
CPU_SECONDS = 5
"""The largest honest photo (a progressive one of 80 megapixels and 30 MB) takes two."""
CPU_SECONDS_TO_DRAW = {"heic": 15, "tiff": 15}
"""A HEIC of 48 megapixels, or an A0 scan, takes about five."""
SURVEY_BYTES_A_SECOND = 2 * 1024 * 1024
"""A survey gets one more second for each such share of its size; parsing is twice as fast."""
NICENESS = 10
"""Hostile files hold up no answer: the processor is theirs when nobody else wants it."""
MEMORY = 640 * 1024 * 1024
"""Bytes of address space; the same photo takes nearly as much."""


def main() -> None:
    """Serve the socket whose number is given, until its other end is closed."""
    os.nice(NICENESS)
    with socket.socket(fileno=int(sys.argv[1])) as requests:
        requests.setblocking(True)  # eventlet, in the service that starts us, makes sockets others
        keep_memory_private()  # from a child, which could else decide about other files
        load_readers()
        requests.send(b"ready")
        while True:
            request, received, _, _ = socket.recv_fds(requests, MAX_REQUEST_BYTES, 2)
            if not request:
                return
            file, reply = received
            _serve(requests, request, file, reply)
            os.close(file)
            os.close(reply)


def load_readers() -> None:
    """What readers otherwise load at their first file, when a child can open nothing."""
    magic.from_buffer(b"", mime=True)
    Image.init()
    survey.load()
    page_pictures.load()
    office.load()


def _serve(requests: socket.socket, request: bytes, file: int, reply: int) -> None:
    child = os.fork()
    if child == 0:
        try:
            requests.close()
            about, opened = json.loads(request), os.fdopen(file, "rb", closefd=False)
            if "pdf_of" in about:  # other programs open files: they are confined by themselves
                _convert(opened, reply, about["pdf_of"])
                return
            confine(_cpu_seconds(about))
            if "page" in about:
                _write(reply, _draw(opened, **about))
            elif "parts" in about:
                _bind(opened, reply, **about)
            else:
                _inspect(Subject(opened, **about), reply)
        finally:
            os._exit(0)
    _, status = os.waitpid(child, 0)
    if os.WIFSIGNALED(status) and os.WTERMSIG(status) == signal.SIGXCPU:
        os.write(reply, b"too_complex")


def _cpu_seconds(about: dict[str, Any]) -> int:
    if "page" in about:
        return CPU_SECONDS_TO_DRAW.get(about["format"], CPU_SECONDS)
    survey_bytes: int = about["size"] if about.get("expected") else 0
    return CPU_SECONDS + min(survey_bytes, survey.MOST_BYTES) // SURVEY_BYTES_A_SECOND


def _inspect(subject: Subject, reply: int) -> None:
    verdict = _verdict(subject)
    os.write(reply, verdict)
    if verdict == ACCEPTED and subject.expected:
        os.write(reply, b"\n")  # what happens from here on rejects no file
        _write(reply, _survey(subject, Expected(**subject.expected)))


def _draw(file: BinaryIO, format: str, page: int, sizes: list[str]) -> bytes:
    """The pictures of a page, or the name of what went wrong."""
    try:
        return page_pictures.draw(file, format, page, sizes)
    except Exception as problem:
        return type(problem).__name__.encode()


def _convert(file: BinaryIO, reply: int, format: str) -> None:
    """The PDF that shows a file of that format."""
    for each in (file.fileno(), reply):
        os.set_inheritable(each, False)
    with os.fdopen(reply, "wb", closefd=False) as out:
        as_pdf.write_pdf(file, format, out)


def _bind(
    file: BinaryIO, reply: int, parts: list[dict[str, Any]], *, only_count: bool = False
) -> None:
    """How many pages each part has, or one PDF of all; what is cut off has no `WHOLE` behind it."""
    wanted = [binding.Part(**part) for part in parts]
    if only_count:
        _write(reply, json.dumps(binding.count(file, wanted)).encode())
        return
    with os.fdopen(reply, "wb", closefd=False) as out:
        binding.bind(file, wanted, out)
        out.write(WHOLE)


def _verdict(subject: Subject) -> bytes:
    """`accepted`, the reason for a rejection, or the name of what went wrong."""
    try:
        inspect(subject)
    except Rejected as no:
        return no.reason.encode()
    except MemoryError:
        return b"too_complex"
    except Exception as problem:
        return type(problem).__name__.encode()
    return ACCEPTED


def _survey(subject: Subject, expected: Expected) -> bytes:
    """The report as JSON, or the name of what went wrong."""
    subject.file.seek(0)
    content = subject.file.read(survey.MOST_BYTES + 1)
    gc.disable()  # a survey is many small objects without cycles, and this process ends soon
    try:
        return json.dumps(survey.read_survey(content, subject.format or "", expected)).encode()
    except (MemoryError, RecursionError):
        return b"too_complex"
    except Exception as problem:
        return type(problem).__name__.encode()


def _write(reply: int, said: bytes) -> None:
    while said:
        said = said[os.write(reply, said) :]


def confine(cpu_seconds: int = CPU_SECONDS) -> None:
    """Leave this process time and memory for one file, and nothing else of the machine.

    It can open neither file nor connection from here on, and write to no file it has.
    """
    os.closerange(0, 3)
    resource.setrlimit(resource.RLIMIT_CPU, (cpu_seconds, cpu_seconds + 1))
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))
    for none in (resource.RLIMIT_FSIZE, resource.RLIMIT_CORE, resource.RLIMIT_NOFILE):
        resource.setrlimit(none, (0, 0))


if __name__ == "__main__":
    main()
