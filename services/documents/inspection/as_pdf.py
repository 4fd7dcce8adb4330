"""Conversion of Office files and DXF drawings to PDF, in a new sandboxed process per file.

LibreOffice follows links to files and URLs during conversion, even where its settings forbid it.
The converter can therefore access only its own installation and a temporary folder.
"""

from __future__ import annotations

import resource
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import IO, BinaryIO

from services.documents.inspection.confinement import (
    block_network,
    landlock_version,
    restrict_file_access,
)
from services.documents.inspection.whole import END_MARKER

LIBREOFFICE = Path("/usr/lib/libreoffice/program/soffice.bin")
"""The path of LibreOffice on Debian."""
DRAWING = Path(__file__).with_name("drawing.py")
READABLE_PATHS = [
    Path(place)
    for place in (
        "/usr",
        "/etc/fonts",
        "/etc/ld.so.cache",
        "/etc/libreoffice",
        "/var/cache/fontconfig",
        "/var/spool/libreoffice",
        "/dev/null",
        "/dev/urandom",
        sys.prefix,
        sys.base_prefix,
        DRAWING,
    )
]
SOCKETS = Path("/tmp")  # noqa: S108 - LibreOffice requires this path
"""The folder in which LibreOffice creates its single-instance socket, which is never used here."""
CPU_SECONDS = 20
"""The CPU limit per conversion. A 100-page report takes about three seconds."""
TIMEOUT_SECONDS = 45
"""The wall-clock limit per conversion. Must be below `isolation.DEADLINE_SECONDS`."""
MEMORY = 3 * 1024**3
"""The converter's address space limit in bytes. It typically uses a tenth."""
MAX_BYTES = 100 * 1024 * 1024
RESTART_EXIT_CODE = 81
"""The exit status with which LibreOffice asks to be restarted after creating its profile."""
SETTINGS = (
    ("Office.Common/Security/Scripting", "MacroSecurityLevel", "3"),
    ("Office.Common/Security/Scripting", "DisableMacrosExecution", "true"),
    ("Office.Common/Security/Scripting", "BlockUntrustedRefererLinks", "true"),
    ("Setup/L10N", "ooSetupSystemLocale", "nb-NO"),
)
"""LibreOffice settings: no macros, no linked images, and Norwegian number and date formats."""


def can_convert(format: str) -> bool:
    """Return whether the format's converter is installed and the kernel can sandbox it."""
    return landlock_version() > 0 and (format == "dxf" or LIBREOFFICE.exists())


def write_pdf(file: BinaryIO, format: str, out: IO[bytes]) -> None:
    """Convert the file to PDF, tagged for screen readers. Nothing is written if a limit is hit."""
    with tempfile.TemporaryDirectory(prefix="office-") as name:
        folder = Path(name)
        with (folder / f"document.{format}").open("wb") as copy:
            shutil.copyfileobj(file, copy)
        _write_settings(folder / "profile" / "user")
        if format == "dxf":
            _run([sys.executable, "-I", str(DRAWING)], folder)
        elif _run(_office(folder, format), folder) == RESTART_EXIT_CODE:
            _run(_office(folder, format), folder)
        with (folder / "document.pdf").open("rb") as made:
            shutil.copyfileobj(made, out)
        out.write(END_MARKER)


def _office(folder: Path, format: str) -> list[str]:
    tagged = '{"UseTaggedPDF":{"type":"boolean","value":"true"}}'
    export = "calc_pdf_Export" if format in ("xlsx", "ods") else "writer_pdf_Export"
    return [
        str(LIBREOFFICE),
        f"-env:UserInstallation={(folder / 'profile').as_uri()}",
        "--headless",
        "--norestore",
        "--convert-to",
        f"pdf:{export}:{tagged}",
        f"document.{format}",
    ]


def _run(command: list[str], folder: Path) -> int:
    """Run the converter in the sandbox and return its exit status. Raises TimeoutExpired."""
    done = subprocess.run(
        command,
        cwd=folder,
        env={"HOME": str(folder), "TMPDIR": str(folder), "LANG": "C.UTF-8"},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        close_fds=False,  # ours are close-on-exec; closing needs privileges or is slow
        timeout=TIMEOUT_SECONDS,
        preexec_fn=lambda: _confine(folder),
        check=False,
    )
    for left in SOCKETS.glob("OSL_PIPE_SingleOfficeIPC_*"):  # desktop socket names have a user id
        left.unlink(missing_ok=True)
    return done.returncode


def _confine(folder: Path) -> None:
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS + 1))
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))
    resource.setrlimit(resource.RLIMIT_FSIZE, (MAX_BYTES, MAX_BYTES))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    restrict_file_access(READABLE_PATHS, folder, SOCKETS)
    block_network()


def _write_settings(folder: Path) -> None:
    folder.mkdir(parents=True)
    items = "".join(
        f'<item oor:path="/org.openoffice.{place}"><prop oor:name="{name}" oor:op="fuse">'
        f"<value>{value}</value></prop></item>"
        for place, name, value in SETTINGS
    )
    (folder / "registrymodifications.xcu").write_text(
        f'<oor:items xmlns:oor="http://openoffice.org/2001/registry">{items}</oor:items>'
    )
