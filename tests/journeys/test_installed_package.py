"""The wheel, built from the sdist, runs the portal without a checkout or Node.js."""

from __future__ import annotations

import os
import subprocess
import sys
import sysconfig
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx
import pytest

from deploy.local.__main__ import version
from deploy.local.description import Description
from deploy.local.paths import ROOT, TRAVERSABLE_MODE, DataFolder
from deploy.local.ports import assign
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.test_main_job_api import read, the_letter
from tests.journeys.visitor import Visitor
from tests.support.waiting import until

pytestmark = [pytest.mark.proof, pytest.mark.timeout(900)]


def run(*command: str | Path, cwd: Path, env: dict[str, str] | None = None) -> str:
    done = subprocess.run(command, cwd=cwd, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def install(folder: Path) -> Path:
    """Build the wheel and return a new virtual environment with it installed.

    Third-party packages come from the current environment, through a `.pth` file.
    """
    build = (sys.executable, "-m", "hatchling", "build", "-d", folder, "-t")
    run(*build, "sdist", cwd=ROOT)
    with tarfile.open(next(folder.glob("*.tar.gz"))) as sdist:
        sdist.extractall(folder, filter="data")
    run(*build, "wheel", cwd=folder / f"entreprenorportalen-{version()}")
    venv = folder / "venv"
    run(sys.executable, "-m", "venv", "--without-pip", venv, cwd=folder)
    pip = (sys.executable, "-m", "pip", "--python", venv / "bin/python", "install", "--no-deps")
    run(*pip, next(folder.glob("*.whl")), cwd=folder)
    borrowed = next(venv.glob("lib/*/site-packages")) / "borrowed.pth"
    borrowed.write_text(sysconfig.get_path("purelib"))
    return venv


@contextmanager
def running(command: Path, cwd: Path, env: dict[str, str], log: Path) -> Iterator[Description]:
    data = DataFolder(cwd / env["DATA"])
    with (
        log.open("w") as output,
        subprocess.Popen([command, "up"], cwd=cwd, env=env, stdout=output, stderr=output) as up,
    ):
        try:
            until(lambda: data.ready.exists() or up.poll() is not None, within=600, what="ready")
            assert up.poll() is None, log.read_text()
            yield Description.read_from(data.description)
            assert "Stopped" in run(command, "down", cwd=cwd, env=env)
        finally:
            up.terminate()


def test_the_installed_command_runs_the_portal(tmp_path: Path) -> None:
    venv, log = install(tmp_path), tmp_path / "up.log"
    command, installed = venv / "bin/entreprenorportalen", set(venv.rglob("*"))
    ports = assign(("PORT", "SANDBOX_PORT"), {}, ())
    env = {**os.environ, **{name: str(port) for name, port in ports.items()}}
    env |= {"DATA": "data", "DEMO": "small", "ONLY": ""}
    assert run(command, "--version", cwd=tmp_path) == f"entreprenorportalen {version()}\n"

    with TemporaryDirectory() as name:
        empty = Path(name)
        empty.chmod(TRAVERSABLE_MODE)
        with running(command, empty, env, log) as portal, Visitor(portal) as firm:
            firm.log_in(*FIRM_ADMIN)
            case = sent_in(firm, "RORM")
            receipt = until(lambda: the_letter(firm, case["case_id"], "receipt"), what="receipt")
            assert read(firm, receipt).startswith(b"%PDF-")
            assert "<svg" in httpx.get(f"http://localhost:{ports['PORT']}/logg-inn").text
            assert "gateway" in run(command, "status", cwd=empty, env=env)
            assert "case_submitted" in run(command, "follow", case["number"], cwd=empty, env=env)
        assert [each.name for each in empty.iterdir()] == ["data"]

    assert set(venv.rglob("*")) == installed
    assert "deprecat" not in log.read_text().lower()
