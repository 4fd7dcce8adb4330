"""Paths: the source tree or installed package, and the data folder of one instance."""

import os
import sys
import tomllib
from dataclasses import dataclass
from importlib import metadata
from pathlib import Path

NAME = "entreprenorportalen"
ROOT = Path(__file__).resolve().parents[2]
"""The checkout, or `site-packages` when installed from a wheel."""
IN_CHECKOUT = (ROOT / "requirements.lock").exists()
COMMAND = "make" if IN_CHECKOUT else NAME
"""What the user types before `up` and `down`, for messages."""
VENV = ROOT / ".venv"
PYTHON = VENV / "bin" / "python" if IN_CHECKOUT else Path(sys.executable)

TRAVERSABLE_MODE = 0o711
PRIVATE_MODE = 0o700


def version() -> str:
    """Return the version of this checkout or installed package."""
    if IN_CHECKOUT:
        return str(tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"])
    return metadata.version(NAME)


@dataclass(frozen=True)
class DataFolder:
    """The folder that holds all persistent state of one instance. Delete it to start afresh."""

    root: Path

    @classmethod
    def at(cls, place: str | Path) -> DataFolder:
        """Resolve a relative path against the checkout, or the current directory if installed."""
        return cls(Path(os.path.normpath((ROOT if IN_CHECKOUT else Path.cwd()) / place)))

    @property
    def cluster(self) -> DataFolder:
        """The folder of the failover rehearsal, which shares no data with `up`."""
        return DataFolder(self.root / "cluster")

    @property
    def logs(self) -> Path:
        return self.root / "logs"

    @property
    def keys(self) -> Path:
        return self.root / "keys"

    @property
    def ports(self) -> Path:
        return self.root / "ports.json"

    @property
    def secrets(self) -> Path:
        return self.root / "secrets.json"

    @property
    def environment(self) -> Path:
        return self.root / "environment.json"

    @property
    def control(self) -> Path:
        return self.root / "control.sock"

    @property
    def supervisor(self) -> Path:
        return self.root / "supervisor.json"

    @property
    def lock(self) -> Path:
        return self.root / "supervisor.lock"

    @property
    def seeded(self) -> Path:
        return self.root / "seeded"

    @property
    def history_end(self) -> Path:
        return self.root / "demo-history-end"

    @property
    def description(self) -> Path:
        return self.root / "description.json"

    @property
    def ready(self) -> Path:
        return self.root / "ready"

    @property
    def demo_accounts(self) -> Path:
        return self.root / "demo-accounts.txt"

    def create(self) -> None:
        """Create the folders.

        The servers' users can traverse the root folder; the subfolders are private.
        """
        self.root.mkdir(mode=TRAVERSABLE_MODE, parents=True, exist_ok=True)
        self.root.chmod(TRAVERSABLE_MODE)
        shared = ("objects", "staging", "archive", "spool", "lifeline")
        for inner in ("logs", "keys", "sandbox", *shared):
            (self.root / inner).mkdir(mode=PRIVATE_MODE, exist_ok=True)


def write_private(path: Path, text: str) -> None:
    """Atomically replace a file with one that only the owner can read."""
    draft = path.with_name(path.name + ".new")
    draft.unlink(missing_ok=True)
    with os.fdopen(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w") as file:
        file.write(text)
    draft.replace(path)
