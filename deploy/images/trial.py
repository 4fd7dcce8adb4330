"""`make images`: build every image and run the end-to-end case test against the containers.

As in `compose.yaml`, each container has a read-only root, no capabilities, and only the keys and
folders in its own settings. PostgreSQL, RabbitMQ and ClamAV run on the host.

Afterwards, the full Compose site is tested with the commands in the manual.
"""

from __future__ import annotations

import json
import os
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from urllib.request import urlopen

from deploy.images.build import build, compose, image, write_bills
from deploy.images.engine import Engine, running
from deploy.images.site_settings import deployed
from deploy.images.stand_ins import build_stand_ins, names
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
READY_WITHIN = 120.0
MAIN_JOB = ("-m", "pytest", "-q", "tests/journeys/test_main_job_api.py")
SITE = ("-m", "pytest", "-q", "-s", "-rs", "tests/proofs/test_compose_site.py")


def build_and_test() -> int:
    """Build the images, test them and take a backup. Return the first failing exit status."""
    with running(isolated=False) as engine:
        build_stand_ins(engine, names())
        build(engine)
        write_bills(engine, ROOT / "var" / "images")
        as_assigned = ("--network=none", f"--user={ASSIGNED_USER}")
        engine.docker("run", "--rm", *as_assigned, image("cases"), "ls", "/data")
        status = _main_job(engine)
    environment = {**os.environ, "CONTAINERS": "1"}
    site = subprocess.run([str(PYTHON), *SITE], cwd=ROOT, env=environment, check=False)
    return status or site.returncode


def _main_job(engine: Engine) -> int:
    with Testbed(SERVERS, seed=False) as bed:
        grant_container_access(bed.data)
        every = json.loads(Path(bed.here.environment_file).read_text())
        with containers(engine, bed.here, every):
            seed = [str(PYTHON), *SEED.command]
            subprocess.run(seed, cwd=ROOT, env=every[SEED.name], check=True)
            main_job = [str(PYTHON), *MAIN_JOB]
            done = subprocess.run(main_job, cwd=ROOT, env=bed.environment(), check=False)
            echo(run(engine, BACKUP, every[BACKUP.name], bed.data, "save"))
    return done.returncode


def grant_container_access(data: DataFolder) -> None:
    """Let the containers' user write to the data folders and read the keys."""
    for name in WRITTEN_TO:
        (data.root / name).mkdir(exist_ok=True)
        os.chown(data.root / name, USER, USER)
    for key in data.keys.iterdir():
        key.chmod(0o644)


@contextmanager
def containers(
    engine: Engine, here: Description, every: Mapping[str, dict[str, str]]
) -> Iterator[None]:
    """Start all portal containers, wait until they are ready, and remove them on exit."""
    data = DataFolder(Path(here.data_dir))
    lasting = [process for process in deployed() if not process.task]
    try:
        for process in deployed():
            run(engine, process, every[process.name], data)
        for process in lasting:
            ports = {**here.metrics_ports, "gateway": here.port}
            wait_ready(engine, process.name, ports[process.name])
        echo(f"{len(lasting)} containers are ready")
        yield
    finally:
        if started := engine.docker("ps", "--quiet", "--all").split():
            engine.docker("rm", "--force", *started)


def run(
    engine: Engine, process: Process, settings: Mapping[str, str], data: DataFolder, *arguments: str
) -> str:
    """Run a container with compose.yaml's restrictions. For a task, wait and return its output."""
    container = compose()["services"][process.name]
    options = ["--network=host"]
    options += ["--read-only", *(f"--tmpfs={place}" for place in container["tmpfs"])]
    options += [f"--cap-drop={right}" for right in container["cap_drop"]]
    options += [f"--security-opt={option}" for option in container["security_opt"]]
    options += [
        f"--env={name}={value}" for name, value in settings.items() if name not in INHERITED
    ]
    options += [f"--volume={place}:{place}" for place in mounted_paths(settings, data)]
    options += ["--rm"] if process.task else ["--detach", f"--name={process.name}"]
    return engine.docker(
        "run", *options, container["image"], "python", *process.command, *arguments
    )


def mounted_paths(settings: Mapping[str, str], data: DataFolder) -> list[str]:
    values = (value.removeprefix("folder:") for value in settings.values())
    return sorted({value for value in values if value.startswith(f"{data.root}/")})


def wait_ready(engine: Engine, name: str, port: int) -> None:
    """Wait until a container's `/readyz` succeeds. Raises CannotStart with the end of its log."""
    ends = time.monotonic() + READY_WITHIN
    while time.monotonic() < ends:
        try:
            with urlopen(f"http://127.0.0.1:{port}/readyz", timeout=5):
                return
        except OSError:
            time.sleep(0.5)
    raise CannotStart(f"{name} was not ready:\n{engine.docker('logs', '--tail=12', name)}")
