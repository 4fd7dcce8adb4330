"""P12: the release before is upgraded while people work, and its backup is the way back.

`RELEASE` names its commit. Otherwise it is the one that last changed what is installed for us.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
from pathlib import Path

import pytest

from deploy.local.paths import PYTHON, ROOT, DataFolder
from deploy.local.processes import PROCESSES
from deploy.local.testbed import Testbed
from tests.proofs.test_backup import all_read, logged_in, make, received

pytestmark = [
    pytest.mark.system,
    pytest.mark.timeout(900),
    pytest.mark.skipif("UPGRADE" not in os.environ, reason="`PROOFS=P12 make proofs` tries it"),
]
PACKAGES = ("requirements.lock", "requirements-dev.lock", "package-lock.json")


def test_the_release_before_is_upgraded_and_comes_back(tmp_path: Path) -> None:
    before, backups = release_before(tmp_path / "before"), tmp_path / "backups"
    backups.mkdir()
    with Testbed(release=before) as bed:
        with logged_in(bed.here) as firm:
            case_id, _another = received(firm), received(firm)  # by then all has come of the first
            seen = all_read(firm, case_id)
            make("backup", bed.data, backups, release=before)
            migrate(bed.data)
            later = received(firm)
        bed.stop()

        bed.start()
        with logged_in(bed.here) as firm:
            now = all_read(firm, case_id)
            assert now[3:] == seen[3:], "each file, byte by byte"
            assert [now[0][part] for part in ("number", "status", "values")] == [
                seen[0][part] for part in ("number", "status", "values")
            ]
            assert firm.get(f"/cases/{later}")["status"] == "received"
            received(firm)
        bed.stop()

        assert "0 differences" in make("restore", bed.data, backups, release=before)
        bed.start(before)
        with logged_in(bed.here) as firm:
            now = all_read(firm, case_id)
            assert {name: said for name, said in now[0].items() if said != seen[0][name]} == {}
            assert now == seen
            assert firm.refused("GET", f"/cases/{later}")[0] == 404
            received(firm)


def release_before(folder: Path) -> Path:
    """Its source in the folder, with the packages it asks for."""
    newest = ["git", "log", "-1", "--format=%H", "--", *PACKAGES]
    commit = os.environ.get("RELEASE") or asked(*newest).decode().strip()
    folder.mkdir()
    source = asked("git", "archive", commit)
    subprocess.run(["tar", "-x", "-C", str(folder)], input=source, check=True)
    for packages in (".venv", "node_modules"):  # copies: it may want others, and installs them
        shutil.copytree((ROOT / packages).resolve(), folder / packages, symlinks=True)
    return folder


def asked(*command: str) -> bytes:
    """What a program of this machine says of our source."""
    return subprocess.run(command, cwd=ROOT, capture_output=True, check=True).stdout


def migrate(data: DataFolder) -> None:
    """What the new release does first, while the containers of the old one are still at work."""
    settings = json.loads(data.environment.read_text())
    for process in PROCESSES:
        if process.name.startswith("migrate-"):
            command = [str(PYTHON), *process.command]
            subprocess.run(command, cwd=ROOT, env=settings[process.name], check=True)
