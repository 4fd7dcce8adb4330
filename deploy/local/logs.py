"""Console output and log files of the supervised processes."""

import os
import sys
import zlib
from pathlib import Path

from deploy.local.output import echo

WIDTH = 19
COLOURS = (32, 33, 34, 35, 36, 92, 93, 94, 95, 96)
SUPERVISOR_NAME = "portal"
ROTATE_AT_BYTES = 5_000_000


class Console:
    """Prints the output of all processes, prefixed by name. The test bed uses `silent`."""

    def __init__(self, *, silent: bool = False, colour: bool | None = None) -> None:
        self.silent = silent
        self.is_starting = False
        """While true, only progress is printed; the processes' lines go to their log files."""
        self.colour = (
            sys.stdout.isatty() and "NO_COLOR" not in os.environ if colour is None else colour
        )

    def line(self, name: str, text: str) -> None:
        """Print a line that a process wrote, unless the instance is still starting."""
        if not self.silent and not self.is_starting:
            echo(f"{self._prefix(name)} {text}")

    def say(self, text: str) -> None:
        """Print a message from the supervisor."""
        if not self.silent:
            echo(f"{self._prefix(SUPERVISOR_NAME)} {text}")

    def block(self, text: str) -> None:
        """Print several lines without a prefix, so that URLs can be clicked and copied."""
        if not self.silent:
            echo(f"\n{text}\n")

    def _prefix(self, name: str) -> str:
        padded = f"{name:<{WIDTH}}|"
        if not self.colour:
            return padded
        # A checksum, not hash(): the same process keeps its colour from run to run.
        return f"\x1b[{COLOURS[zlib.crc32(name.encode()) % len(COLOURS)]}m{padded}\x1b[0m"


def open_log(path: Path) -> int:
    """Open a log file for appending. A large file is rotated first; one old file is retained."""
    if path.exists() and path.stat().st_size > ROTATE_AT_BYTES:
        path.replace(path.with_suffix(".old.log"))
    return os.open(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND | os.O_CLOEXEC, 0o600)


def last_lines(path: Path, count: int = 12) -> str:
    """Return the last lines of a log, indented for an error message."""
    if not path.exists():
        return ""
    with path.open("rb") as file:
        file.seek(max(0, path.stat().st_size - 8000))
        lines = file.read().decode(errors="replace").splitlines()
    return "\n".join(f"    {line}" for line in lines[-count:])
