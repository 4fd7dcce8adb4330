"""Conversion of Office files and DXF drawings to PDF, in a new sandboxed process per file.

LibreOffice follows links to files and URLs during conversion, even where its settings forbid it.
The converter can therefore access only its own installation and a temporary folder.
"""

from __future__ import annotations

import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import IO, BinaryIO

from services.chassis.confinement import MAX_FILE_BYTES, Workspace, confine, missing_features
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
CPU_SECONDS = 20
"""The CPU limit per conversion. A 100-page report takes about three seconds."""
TIMEOUT_SECONDS = 45
"""The wall-clock limit per conversion. Must be below `isolation.DEADLINE_SECONDS`."""
MEMORY = 3 * 1024**3
"""The converter's address space limit in bytes. It typically uses a tenth."""
MAX_BYTES = MAX_FILE_BYTES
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
    return not missing_features() and (format == "dxf" or LIBREOFFICE.exists())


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
    return subprocess.run(
        command,
        cwd=folder,
        env={"HOME": str(folder), "TMPDIR": str(folder), "LANG": "C.UTF-8"},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        close_fds=False,  # ours are close-on-exec; closing needs privileges or is slow
        timeout=TIMEOUT_SECONDS,
        preexec_fn=lambda: confine(CPU_SECONDS, MEMORY, Workspace(folder, READABLE_PATHS)),
        check=False,
    ).returncode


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
