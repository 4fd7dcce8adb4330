"""A Docker Engine of its own for `make images`, with its own data folder and socket."""

from __future__ import annotations

import json
import os
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from deploy.local import conda, debian
from deploy.local.failure import CannotStart
from deploy.local.other_suites import unpack
from deploy.local.paths import ROOT

DATA = conda.cache_folder() / "docker"
"""The images and the build cache, which later runs use again."""
START_TIMEOUT = 60.0
_LEAVES_HOST_ALONE = {"bridge": "none", "iptables": False, "ip6tables": False, "ip-forward": False}


@dataclass(frozen=True)
class Engine:
    environment: dict[str, str]
    """Points `docker` at this engine."""
    network: Path
    """The file of its network namespace."""

    def docker(self, *arguments: str, **options: Any) -> str:
        """Run `docker` and return its output. Raises CannotStart with the error output."""
        options = {"env": self.environment, "cwd": ROOT / "deploy", **options}
        command = ["docker", *arguments]
        done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
        if done.returncode != 0:
            reason = "\n".join(f"{done.stdout}{done.stderr}".strip().splitlines()[-25:])
            raise CannotStart(f"docker {arguments[0]} failed:\n{reason}")
        return str(done.stdout).strip()


@contextmanager
def running(*, isolated: bool) -> Iterator[Engine]:
    """Start the engine, and stop it with its containers on exit. Only one can run at a time.

    An `isolated` engine has its own network namespace, so nothing reaches the outside. The other
    kind can download packages, but has only the host's network, whose firewall it does not touch.
    """
    debian.install(debian.CONTAINERS)
    with TemporaryDirectory() as made:
        folder = Path(made)
        environment = _environment(folder)
        settings = {
            "data-root": str(DATA),
            "exec-root": str(folder / "run"),
            "pidfile": str(folder / "pid"),
            "hosts": [environment["DOCKER_HOST"]],
            "exec-opts": ["native.cgroupdriver=cgroupfs"],
            "builder": {"gc": {"enabled": False}},  # an isolated engine builds from the cache alone
            **({} if isolated else _LEAVES_HOST_ALONE),
        }
        (folder / "daemon.json").write_text(json.dumps(settings))
        command = ["dockerd", f"--config-file={folder}/daemon.json"]
        if isolated:
            command = [
                "unshare",
                "--net",
                "sh",
                "-c",
                'ip link set lo up; exec "$@"',
                "-",
                *command,
            ]
        with (
            (folder / "log").open("w") as log,
            subprocess.Popen(command, env=environment, stdout=log, stderr=log) as daemon,
        ):
            try:
                engine = Engine(environment, Path(f"/proc/{daemon.pid}/ns/net"))
                _wait_until_ready(engine, daemon, folder / "log")
                yield engine
            finally:
                daemon.terminate()
                daemon.wait()
                for mounted in (folder / "run" / "netns" / "default", DATA):  # dockerd leaves these
                    subprocess.run(["umount", str(mounted)], capture_output=True, check=False)


def _environment(folder: Path) -> dict[str, str]:
    """Debian 12's and 13's Docker is older than the manual requires, so it comes from testing."""
    daemon, runtime = (
        unpack("testing", "docker.io", "docker-buildx"),
        unpack("trixie", "containerd"),
    )
    programs = [root / "usr" / name for root in (daemon, runtime) for name in ("bin", "sbin")]
    plugins = (
        daemon / "usr/libexec/docker/cli-plugins/docker-buildx",
        conda.install("docker-compose") / "bin/docker-compose",
    )
    (folder / "cli-plugins").mkdir()
    for plugin in plugins:
        (folder / "cli-plugins" / plugin.name).symlink_to(plugin)
    path = [conda.install("docker-cli") / "bin", *programs, os.environ["PATH"]]
    return {
        **os.environ,
        "PATH": os.pathsep.join(map(str, path)),
        "DOCKER_CONFIG": str(folder),
        "DOCKER_HOST": f"unix://{folder}/docker.sock",
    }


def _wait_until_ready(engine: Engine, daemon: subprocess.Popen[bytes], log: Path) -> None:
    ends = time.monotonic() + START_TIMEOUT
    while daemon.poll() is None and time.monotonic() < ends:
        try:
            engine.docker("info")
        except CannotStart:
            time.sleep(0.3)
        else:
            return
    raise CannotStart(f"dockerd did not start:\n{log.read_text()[-1500:]}")
