"""`make images`: build every image and run the end-to-end case test against the containers.

As in `compose.yaml`, each container has a read-only root, no capabilities, and only the keys and
folders in its own settings. PostgreSQL, RabbitMQ and ClamAV run on the host.

Afterwards, the full Compose site is tested with the commands in docs/deployment.md.
"""

from __future__ import annotations

import json
import os
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.request import urlopen

import yaml

from deploy.images.build import build, image, podman
from deploy.images.site_settings import deployed
from deploy.local import debian
from deploy.local.description import Description
from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.local.paths import PYTHON, ROOT, DataFolder
from deploy.local.processes import BACKUP, SEED, Process
from deploy.local.settings import INHERITED
from deploy.local.testbed import Testbed

SERVERS = ("postgres", "rabbitmq", "clamav", "sandbox")
USER = 10001
"""The user id under which the portal runs in its containers."""
ASSIGNED_USER = "54321:0"
"""A user that the image does not know, as OpenShift assigns."""
WRITTEN_TO = ("objects", "staging", "archive", "spool", "lifeline", "backups")
RUN_OPTIONS = ("--network=host", "--ulimit=nofile=1024:1024", "--ulimit=nproc=500:500")
READY_WITHIN = 120.0
MAIN_JOB = ("-m", "pytest", "-q", "tests/journeys/test_main_job_api.py")
SITE = ("-m", "pytest", "-q", "-s", "-rs", "tests/proofs/test_compose_site.py")


def build_and_test() -> int:
    """Build the images, test them and take a backup. Return the first failing exit status."""
    debian.install(debian.CONTAINERS)
    build(ROOT / "var" / "images")
    podman("run", "--rm", *RUN_OPTIONS, f"--user={ASSIGNED_USER}", image("cases"), "ls", "/data")
    with Testbed(SERVERS, seed=False) as bed:
        grant_container_access(bed.data)
        every = json.loads(Path(bed.here.environment_file).read_text())
        with containers(bed.here, every):
            seed = [str(PYTHON), *SEED.command]
            subprocess.run(seed, cwd=ROOT, env=every[SEED.name], check=True)
            main_job = [str(PYTHON), *MAIN_JOB]
            status = subprocess.run(main_job, cwd=ROOT, env=bed.environment(), check=False)
            echo(run(BACKUP, every[BACKUP.name], bed.data, "save"))
    environment = {**os.environ, "CONTAINERS": "1"}
    site = subprocess.run([str(PYTHON), *SITE], cwd=ROOT, env=environment, check=False)
    return status.returncode or site.returncode


def grant_container_access(data: DataFolder) -> None:
    """Let the containers' user write to the data folders and read the keys."""
    for name in WRITTEN_TO:
        (data.root / name).mkdir(exist_ok=True)
        os.chown(data.root / name, USER, USER)
    for key in data.keys.iterdir():
        key.chmod(0o644)


@contextmanager
def containers(here: Description, every: Mapping[str, dict[str, str]]) -> Iterator[None]:
    """Start all portal containers, wait until they are ready, and remove them on exit."""
    data = DataFolder(Path(here.data_dir))
    lasting = [process for process in deployed() if not process.task]
    try:
        for process in deployed():
            run(process, every[process.name], data)
        for process in lasting:
            ports = {**here.metrics_ports, "gateway": here.port}
            wait_ready(process.name, ports[process.name])
        echo(f"{len(lasting)} containers are ready")
        yield
    finally:
        for process in lasting:
            podman("rm", "--force", "--ignore", "--time", "35", process.name)


def run(process: Process, settings: Mapping[str, str], data: DataFolder, *arguments: str) -> str:
    """Run a container with compose.yaml's restrictions. For a task, wait and return its output."""
    container = compose()["services"][process.name]
    options = [*RUN_OPTIONS]
    options += ["--read-only", *(f"--tmpfs={place}" for place in container["tmpfs"])]
    options += [f"--cap-drop={right}" for right in container["cap_drop"]]
    options += [f"--security-opt={option}" for option in container["security_opt"]]
    options += [
        f"--env={name}={value}" for name, value in settings.items() if name not in INHERITED
    ]
    options += [f"--volume={place}:{place}" for place in mounted_paths(settings, data)]
    options += ["--rm"] if process.task else ["--detach", f"--name={process.name}"]
    return podman("run", *options, container["image"], "python", *process.command, *arguments)


def mounted_paths(settings: Mapping[str, str], data: DataFolder) -> list[str]:
    values = (value.removeprefix("folder:") for value in settings.values())
    return sorted({value for value in values if value.startswith(f"{data.root}/")})


def compose() -> Any:
    """Return the parsed contents of compose.yaml."""
    return yaml.safe_load((ROOT / "deploy" / "compose.yaml").read_text())


def wait_ready(name: str, port: int) -> None:
    """Wait until a container's `/readyz` succeeds. Raises CannotStart with the end of its log."""
    ends = time.monotonic() + READY_WITHIN
    while time.monotonic() < ends:
        try:
            with urlopen(f"http://127.0.0.1:{port}/readyz", timeout=5):
                return
        except OSError:
            time.sleep(0.5)
    raise CannotStart(f"{name} was not ready:\n{podman('logs', '--tail', '12', name)}")
