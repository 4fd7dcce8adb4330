"""The wheel, built from the sdist and installed, which runs the portal without a checkout."""

from __future__ import annotations

import os
import subprocess
import sys
import sysconfig
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from deploy.local.paths import ROOT, TRAVERSABLE_MODE, DataFolder, version
from deploy.local.ports import assign
from tests.support.waiting import until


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
    run("tar", "-xzf", next(folder.glob("*.tar.gz")), cwd=folder)
    run(*build, "wheel", cwd=folder / f"entreprenorportalen-{version()}")
    venv = folder / "venv"
    run(sys.executable, "-m", "venv", "--without-pip", venv, cwd=folder)
    pip = (sys.executable, "-m", "pip", "--python", venv / "bin/python", "install", "--no-deps")
    run(*pip, next(folder.glob("*.whl")), cwd=folder)
    borrowed = next(venv.glob("lib/*/site-packages")) / "borrowed.pth"
    borrowed.write_text(sysconfig.get_path("purelib"))
    return venv


@dataclass(frozen=True)
class Installed:
    """The installed command, for a portal whose data folder is in `cwd`."""

    command: Path
    cwd: Path
    env: dict[str, str]

    def run(self, *arguments: str) -> str:
        return run(self.command, *arguments, cwd=self.cwd, env=self.env)

    @property
    def data(self) -> DataFolder:
        return DataFolder(self.cwd / self.env["DATA"])


@contextmanager
def running(folder: Path) -> Iterator[Installed]:
    """Install the wheel in the folder, and run `up` in an empty one with the default demo.

    Afterwards, checks that `down` stops it, and that it wrote only to its data folder.
    """
    venv, log = install(folder), folder / "up.log"
    files = set(venv.rglob("*"))
    ports = {name: str(port) for name, port in assign(("PORT", "SANDBOX_PORT"), {}, ()).items()}
    env = {**os.environ, **ports, "DATA": "data", "DEMO": "", "ONLY": ""}
    with TemporaryDirectory() as name, log.open("w") as output:
        portal = Installed(venv / "bin/entreprenorportalen", Path(name), env)
        portal.cwd.chmod(TRAVERSABLE_MODE)
        command = ["setpriv", "--pdeathsig", "SIGTERM", "--", portal.command, "up"]
        with subprocess.Popen(command, cwd=name, env=env, stdout=output, stderr=output) as up:
            try:
                until(lambda: portal.data.ready.exists() or up.poll() is not None, within=900)
                assert up.poll() is None, log.read_text()
                yield portal
                assert "Stopped" in portal.run("down")
            finally:
                up.terminate()
        assert list(portal.cwd.iterdir()) == [portal.data.root]
    assert set(venv.rglob("*")) == files
    assert "deprecat" not in log.read_text().lower()
