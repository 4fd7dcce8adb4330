"""Fork server that handles each untrusted file in a new sandboxed child process.

Run as `python -m services.documents.inspection.fork_server FD`. The server loads the parsers once
and never reads a file itself. Forking takes milliseconds, and the child exits after replying, so a
malicious file cannot affect later files.
"""

from __future__ import annotations

import gc
import json
import os
import signal
import socket
import sys
from typing import Any, BinaryIO

import magic
from PIL import Image

from services.chassis.confinement import confine, finish_lazy_imports
from services.documents.inspection import (
    as_built,
    as_pdf,
    binding,
    office,
    page_pictures,
    redaction,
)
from services.documents.inspection.inspect import inspect
from services.documents.inspection.private_memory import keep_memory_private
from services.documents.inspection.subject import Rejected, Subject
from services.documents.inspection.whole import END_MARKER
from services.documents.surveys import layer, pipes, survey, systems
from services.documents.surveys.checks import Expected

ACCEPTED = b"accepted"
MAX_REQUEST_BYTES = 128 * 1024
"""The request size limit, enough to merge a case with many documents and their titles."""
CPU_SECONDS = 5
"""The CPU limit per file.

The largest legitimate photo (progressive, 80 megapixels, 30 MB) takes two seconds.
"""
CPU_SECONDS_TO_DRAW = {"heic": 15, "tiff": 15}
"""Higher CPU limits for rendering. A 48-megapixel HEIC or an A0 scan takes about five seconds."""
CPU_SECONDS_TO_REDACT = 40
CPU_SECONDS_FOR_LAYER = 120
SURVEY_BYTES_PER_SECOND = 2 * 1024 * 1024
"""A survey gets one extra CPU second per this many bytes. Parsing is about twice that fast."""
NICENESS = 10
"""A low CPU priority, so that malicious files cannot slow down request handling."""
MEMORY = 640 * 1024 * 1024
"""A child's address space limit in bytes. The largest legitimate photo needs nearly all of it."""
LAYER_MEMORY = 1536 * 1024 * 1024
"""The same for a map layer, which only an administrator can upload."""


def main() -> None:
    """Serve requests on the socket descriptor in `argv[1]` until the peer closes it."""
    os.nice(NICENESS)
    with socket.socket(fileno=int(sys.argv[1])) as requests:
        requests.setblocking(True)  # eventlet in the parent makes sockets non-blocking
        keep_memory_private()  # stops a compromised child altering other files' verdicts
        preload_parsers()
        requests.send(b"ready")
        while True:
            request, received, _, _ = socket.recv_fds(requests, MAX_REQUEST_BYTES, 2)
            if not request:
                return
            file, reply = received
            _serve(requests, request, file, reply)
            os.close(file)
            os.close(reply)


def preload_parsers() -> None:
    """Preload what the parsers would load lazily, because a sandboxed child cannot open files."""
    magic.from_buffer(b"", mime=True)
    Image.init()
    survey.load()
    pipes.spellings()
    page_pictures.load()
    office.load()
    finish_lazy_imports()


def _serve(requests: socket.socket, request: bytes, file: int, reply: int) -> None:
    child = os.fork()
    if child == 0:
        try:
            requests.close()
            about, opened = json.loads(request), os.fdopen(file, "rb", closefd=False)
            if "pdf_of" in about:  # this child only copies bytes; the converter is confined
                _convert(opened, reply, about["pdf_of"])
                return
            if {"layer", "as_built"} & about.keys() or about.get("expected"):
                systems.open_database()
            if "layer" in about:
                layer.load_reader(os.pread(file, 16, 0))
                finish_lazy_imports()
            os.closerange(0, 3)
            confine(_cpu_seconds(about), LAYER_MEMORY if "layer" in about else MEMORY)
            if "page" in about:
                _write(reply, _draw(opened, **about))
            elif "parts" in about:
                _bind(opened, reply, **about)
            elif "layer" in about:
                _read_layer(opened, reply, about["layer"])
            elif "redaction" in about:
                _redact(opened, reply, about["redaction"])
            elif "as_built" in about:
                _read_as_built(opened, reply)
            else:
                _inspect(Subject(opened, **about), reply)
        finally:
            os._exit(0)
    _, status = os.waitpid(child, 0)
    if os.WIFSIGNALED(status) and os.WTERMSIG(status) == signal.SIGXCPU:
        os.write(reply, b"too_complex")


def _cpu_seconds(about: dict[str, Any]) -> int:
    if "layer" in about:
        return CPU_SECONDS_FOR_LAYER
    if "redaction" in about:
        return CPU_SECONDS_TO_REDACT
    if "as_built" in about:
        return CPU_SECONDS + as_built.extra_cpu_seconds(about["as_built"])
    if "page" in about:
        return CPU_SECONDS_TO_DRAW.get(about["format"], CPU_SECONDS)
    survey_bytes: int = about["size"] if about.get("expected") else 0
    return CPU_SECONDS + min(survey_bytes, survey.MAX_BYTES) // SURVEY_BYTES_PER_SECOND


def _inspect(subject: Subject, reply: int) -> None:
    verdict = _verdict(subject)
    os.write(reply, verdict)
    if verdict == ACCEPTED and subject.expected:
        os.write(reply, b"\n")  # a failure after this point does not reject the file
        _write(reply, _survey(subject, Expected(**subject.expected)))


def _draw(file: BinaryIO, format: str, page: int, sizes: list[str]) -> bytes:
    """Return the rendered page, or the exception's class name on failure."""
    try:
        return page_pictures.draw(file, format, page, sizes)
    except Exception as problem:
        return type(problem).__name__.encode()


def _convert(file: BinaryIO, reply: int, format: str) -> None:
    """Convert the file to PDF and write it to the reply pipe."""
    for each in (file.fileno(), reply):
        os.set_inheritable(each, False)
    with os.fdopen(reply, "wb", closefd=False) as out:
        as_pdf.write_pdf(file, format, out)


def _bind(
    file: BinaryIO, reply: int, parts: list[dict[str, Any]], *, only_count: bool = False
) -> None:
    """Reply with each input file's page count, or with the merged PDF followed by the end
    marker.
    """
    wanted = [binding.Part(**part) for part in parts]
    if only_count:
        _write(reply, json.dumps(binding.count(file, wanted)).encode())
        return
    with os.fdopen(reply, "wb", closefd=False) as out:
        binding.bind(file, wanted, out)
        out.write(END_MARKER)


def _redact(file: BinaryIO, reply: int, job: dict[str, Any]) -> None:
    with os.fdopen(reply, "wb", closefd=False) as out:
        redaction.redact(file, out, **job)
        out.write(END_MARKER)


def _read_as_built(file: BinaryIO, reply: int) -> None:
    with os.fdopen(reply, "wb", closefd=False) as out:
        as_built.run(file, out)
        out.write(END_MARKER)


def _read_layer(file: BinaryIO, reply: int, kind: str) -> None:
    gc.disable()  # as for a survey
    for line in layer.layer_lines(file.read(), kind):
        _write(reply, f"{line}\n".encode())


def _verdict(subject: Subject) -> bytes:
    """Return `accepted`, a rejection reason, or the class name of an unexpected exception."""
    try:
        inspect(subject)
    except Rejected as rejection:
        return rejection.reason.encode()
    except MemoryError:
        return b"too_complex"
    except Exception as problem:
        return type(problem).__name__.encode()
    return ACCEPTED


def _survey(subject: Subject, expected: Expected) -> bytes:
    """Return the survey report as JSON, or the exception's class name on failure."""
    subject.file.seek(0)
    content = subject.file.read(survey.MAX_BYTES + 1)
    gc.disable()  # safe: parsing creates no reference cycles, and this process ends soon
    try:
        return json.dumps(survey.read_survey(content, subject.format or "", expected)).encode()
    except MemoryError, RecursionError:
        return b"too_complex"
    except Exception as problem:
        return type(problem).__name__.encode()


def _write(reply: int, data: bytes) -> None:
    while data:
        data = data[os.write(reply, data) :]


if __name__ == "__main__":
    main()
