"""A compromised parser can do nothing outside its process, whichever kind of child it runs in."""

from __future__ import annotations

import json
import subprocess
import sys
import tempfile
from pathlib import Path
from unittest.mock import Mock

import pytest

from services.chassis.tables import workbook
from services.documents.inspection import isolation
from services.documents.inspection.whole import END_MARKER
from tests.support import intruder
from tests.unit.documents.isolated import end_servers

PRELUDE = """
import os, runpy, sys
sys.path.insert(0, {support!r})
import intruder
sys.path[0] = {root!r}
FOLDER = {folder!r}
"""
FORK_SERVER = """
from services.documents.inspection import as_pdf, fork_server as server

def intrude(*_, **__):
    os.write(intruder.OPEN[0], intruder.report(FOLDER).encode())
    os._exit(0)

def serve(requests, request, file, reply, real=server._serve):
    intruder.OPEN[0] = reply
    os.chdir(FOLDER)
    real(requests, request, file, reply)

def run(command, folder, real=as_pdf._run):
    return real([sys.executable, "-I", intruder.__file__, FOLDER], folder)

server.inspect = server.page_pictures.draw = server.binding.bind = intrude
server.layer.layer_lines = server.redaction.redact = server.as_built.run = intrude
server._serve, as_pdf._run = serve, run
as_pdf.READABLE_PATHS.append(as_pdf.Path(intruder.__file__))
server.main()
"""
WORKBOOK_READER = """
import python_calamine

class Intruding:
    def from_filelike(_):
        print(f'"sheet"\\n{intruder.report(FOLDER)}', flush=True)
        os._exit(0)

python_calamine.CalamineWorkbook = Intruding
os.chdir(FOLDER)
runpy.run_path(READER, run_name="__main__")
"""
SIZES = {"announced_size": 0, "size": 0}
REQUESTS = {
    "inspection": dict.fromkeys(("format", "promised_sha256", "sha256")) | SIZES,
    "preview": {"format": "heic", "page": 1, "sizes": ["page"]},
    "merged PDF": {"parts": []},
    "map layer": {"layer": "pipes"},
    "redaction": {"redaction": {}},
    "survey": {"as_built": 1},
    "Office file": {"pdf_of": "docx"},
    "drawing": {"pdf_of": "dxf"},
}
FILE_ATTRIBUTES = {"change mode", "change times"}
PROCESSES = {"signal", "signal through a descriptor", "new process"}
OPENING = {"open", "list", "overwrite", "empty on opening"}
SOCKETS = {name for name in intruder.ATTEMPTS if "socket" in name}


@pytest.fixture
def folder(tmp_path):
    """A scratch folder with a file for each attempt."""
    stored = tmp_path / "stored"
    stored.mkdir()
    for name in intruder.ATTEMPTS:
        (stored / name).write_text("content")
    return stored


def state_of(folder):
    return {
        file.name: (file.read_text(), file.stat().st_mode, file.stat().st_mtime_ns)
        for file in folder.iterdir()
    }


def program(folder, body):
    places = {"support": Path(intruder.__file__).parent, "root": isolation.ROOT, "folder": folder}
    return PRELUDE.format_map({name: str(place) for name, place in places.items()}) + body


def succeeded_after(folder, preparation):
    body = (
        f"from services.chassis.confinement import *\n{preparation}\nprint(intruder.report(FOLDER))"
    )
    command = [sys.executable, "-c", program(folder, body)]
    return set(json.loads(subprocess.check_output(command, cwd=folder, stdin=subprocess.DEVNULL)))


@pytest.mark.parametrize("child", REQUESTS)
def test_a_child_of_the_fork_server_is_confined(child, folder, monkeypatch):
    before = state_of(folder)
    end_servers()
    monkeypatch.setattr(isolation, "SERVER", (sys.executable, "-c", program(folder, FORK_SERVER)))
    try:
        with tempfile.TemporaryFile() as file:
            reply = isolation.read_isolated(REQUESTS[child], file)
    finally:
        end_servers()

    assert json.loads(reply.removesuffix(END_MARKER)) == []
    assert state_of(folder) == before


def test_the_workbook_reader_is_confined(folder, monkeypatch):
    before, script = state_of(folder), folder.with_name("reader.py")
    script.write_text(program(folder, f"READER = {str(workbook._READER)!r}{WORKBOOK_READER}"))
    monkeypatch.setattr(workbook, "_READER", script)

    (reply,) = workbook.read_sheets(b"")["sheet"]

    assert json.loads(reply) == []
    assert state_of(folder) == before


def test_every_attempt_succeeds_without_confinement(folder):
    assert succeeded_after(folder, "") == set(intruder.ATTEMPTS)


@pytest.mark.parametrize(
    ("missing", "remains"),
    [
        (["Landlock"], set()),
        (["seccomp"], FILE_ATTRIBUTES | PROCESSES),
        (["seccomp", "Landlock"], set(intruder.ATTEMPTS) - OPENING - SOCKETS),
    ],
    ids=["Landlock", "seccomp", "both"],
)
def test_what_remains_on_a_kernel_that_lacks_a_feature(missing, remains, folder):
    """The expected values are the table in `docs/operating.md`."""
    lacking = f"sys.modules[confine.__module__].missing_features = lambda: {missing}"
    assert succeeded_after(folder, f"{lacking}\nconfine(5, 2**30)") == remains


def test_a_readable_file_cannot_be_emptied_before_landlock_covers_truncation(folder):
    preparation = (
        "landlock.version = lambda: 1\nos.mkdir('own')\nos.chdir('own')\n"
        "confine(5, 2**30, Workspace(Path.cwd(), [Path(FOLDER)]))"
    )
    assert succeeded_after(folder, preparation) == {"open", "list"}


def test_memory_is_limited(folder):
    with pytest.raises(subprocess.CalledProcessError):
        succeeded_after(folder, "confine(5, 2**29)\nbytearray(2**29)")


@pytest.mark.parametrize(
    ("missing", "named"),
    [
        (["Landlock"], "lacks Landlock"),
        (["seccomp"], "lacks seccomp"),
        ([], "cannot apply the Landlock rules"),
    ],
)
def test_a_converter_does_not_run_unconfined(missing, named, monkeypatch, tmp_path):
    from services.chassis import confinement

    monkeypatch.setattr(confinement, "missing_features", lambda: missing)
    monkeypatch.setattr(confinement.landlock, "_LIBC", Mock(syscall=Mock(return_value=-1)))
    with pytest.raises(OSError, match=named):
        confinement.confine(5, 2**30, confinement.Workspace(tmp_path, []))


def test_a_refused_filter_is_raised(monkeypatch):
    from services.chassis.confinement import seccomp

    monkeypatch.setattr(seccomp._LIBRARY, "seccomp_load", lambda _: -1)
    with pytest.raises(OSError, match="seccomp"):
        seccomp.restrict(with_paths=False)
