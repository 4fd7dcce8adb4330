"""The command `export` for a local instance, and the folder that any export begins with."""

import json
import subprocess
from pathlib import Path

from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.local.paths import PRIVATE_MODE, PYTHON, ROOT, DataFolder
from deploy.local.running import running_pid

INCOMPLETE = "The export is incomplete. Correct the cause above, and export to a new folder."


def create_empty(target: Path) -> None:
    """Create the folder of an export, unless it is there and empty. Raises CannotStart."""
    try:
        target.mkdir(mode=PRIVATE_MODE, parents=True, exist_ok=True)
        if any(target.iterdir()):
            raise CannotStart(f"{target} is not empty. Name a new folder, or empty this one.")
    except OSError as error:
        raise CannotStart(f"The folder {target} cannot be used: {error.strerror}.") from error


def export(data: DataFolder, target: Path, utility: str | None) -> int:
    """Write the journal for an archive, and then everything else. Return the exit status."""
    if running_pid(data) is None:
        raise CannotStart(f"Nothing is running in {data.root}.")
    create_empty(target)
    settings = json.loads(data.environment.read_text())
    chosen = f"--utility={utility or settings['identity']['UTILITY']}"
    steps = {
        "documents": ("services.documents.export_archive", target.resolve() / "archive"),
        "backup": ("deploy.export", target.resolve()),
    }
    statuses = [  # one damaged file must not hold back the rest
        subprocess.call([PYTHON, "-m", *step, chosen], cwd=ROOT, env=settings[process])
        for process, step in steps.items()
    ]
    if any(statuses):
        echo(INCOMPLETE)
    return int(any(statuses))
