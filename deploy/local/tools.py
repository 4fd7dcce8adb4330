"""The commands `follow`, `doctor`, `backup` and `restore` for a local instance.

Backups do not include passwords and keys. Store a copy of `secrets.json` and `keys/` separately
from the backups.
"""

import asyncio
import json
import os
import subprocess
from pathlib import Path

from deploy.local.bring_up import Startup, unwrap_exception_groups
from deploy.local.failure import CannotStart
from deploy.local.logs import Console
from deploy.local.paths import PRIVATE_MODE, PYTHON, ROOT, DataFolder
from deploy.local.processes import BACKUP, FOLLOW, Process
from deploy.local.running import instance_lock, running_pid
from deploy.local.supervisor import Supervisor
from deploy.local.up import STOP_LAST, Options, open_instance


def follow(data: DataFolder, number: str) -> int:
    """Print the trace of a case and return the exit status."""
    _ensure_running(data)
    return _run(FOLLOW, data, number)


def doctor(data: DataFolder, arguments: list[str]) -> int:
    """Check the installation in DATA, or the one that `--folder` names."""
    command = [str(PYTHON), "-m", "deploy.doctor", "--folder", str(data.root), *arguments]
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    return subprocess.run(command, env=environment, check=False).returncode


def save(data: DataFolder) -> int:
    """Back up the instance running in DATA to the folder BACKUPS."""
    _ensure_running(data)
    backups = _backups()
    try:  # without its parents, so that a disk that is not mounted is noticed
        Path(backups).mkdir(mode=PRIVATE_MODE, exist_ok=True)
    except OSError as error:
        raise CannotStart(f"The folder {backups} cannot be created: {error.strerror}.") from error
    return _run(BACKUP, data, "save", BACKUPS=backups)


def restore(options: Options, name: str, *, ignore_current: bool = False) -> int:
    """Restore a backup with only PostgreSQL running. The next start loads no demo data."""
    backups = _backups()
    options.data.create()
    with instance_lock(options.data), unwrap_exception_groups():
        arguments = ["restore", *["--ignore-current"] * ignore_current, *name.split()]
        status = asyncio.run(_restore(options, arguments, backups))
    if status == 0:
        options.data.seeded.touch()
    return status


async def _restore(options: Options, arguments: list[str], backups: str) -> int:
    console = Console()
    supervisor = Supervisor(options.data.logs, console)
    try:
        servers = Startup(open_instance(options), supervisor, console, options.only)
        await servers.everything(seed=False)
        return await asyncio.to_thread(_run, BACKUP, options.data, *arguments, BACKUPS=backups)
    finally:
        await supervisor.close(STOP_LAST)


def _backups() -> str:
    if not os.environ.get("BACKUPS"):
        raise CannotStart("BACKUPS must name the folder of backups.")
    return str(Path(os.environ["BACKUPS"]).absolute())


def _ensure_running(data: DataFolder) -> None:
    if running_pid(data) is None:
        raise CannotStart(f"Nothing is running in {data.root}.")


def _run(tool: Process, data: DataFolder, *arguments: str, **added: str) -> int:
    given = json.loads(data.environment.read_text())[tool.name]
    command = [str(PYTHON), *tool.command, *arguments]
    return subprocess.run(command, cwd=ROOT, env={**given, **added}, check=False).returncode
