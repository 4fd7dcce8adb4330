"""A Docker-compatible engine for hosts without Docker: podman in its own network namespace.

Its containers have no outside network access in either direction.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from threading import Event, Thread

from deploy.local.failure import CannotStart
from deploy.local.paths import ROOT

PROGRAMS = ROOT / "var" / "compose"
"""Where conda-forge's Docker Compose is installed."""
SETTINGS = """
[containers]
default_ulimits = ["nofile=1024:1024", "nproc=800:800"]
log_driver = "k8s-file"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
compat_api_enforce_docker_hub = false
[network]
network_backend = "netavark"
"""
DOCKER = """#!/bin/sh
[ "$1" = compose ] || exec podman "$@"
shift
# Docker's builder is unavailable. The images are already built, or ON_BUILD provides them.
[ "$*" = "--profile tools build" ] && exec sh -c "${ON_BUILD:-true}"
for each; do shift; [ "$each" = --build ] || set -- "$@" "$each"; done
[ "$1 $2" = "run --rm" ] || exec docker-compose "$@"
# Unlike Docker, podman's API reports the exit status 0 for a container that removes itself.
shift 2
docker-compose run --name "one-off-$$" "$@"
status=$?
podman --url "$DOCKER_HOST" rm --ignore --force "one-off-$$" >/dev/null
exit $status
"""
START_TIMEOUT = 20.0
HEALTH_SECONDS = 2.0


def ensure_programs() -> None:
    """Install Docker Compose from conda-forge if it is missing. Raises CannotStart."""
    if (PROGRAMS / "bin" / "docker-compose").exists():
        return
    if shutil.which("micromamba") is None:
        raise CannotStart("micromamba is missing: it installs Docker Compose from conda-forge.")
    command = ["micromamba", "create", "-y", "-q", "-p", str(PROGRAMS), "-c", "conda-forge"]
    done = subprocess.run([*command, "docker-compose"], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise CannotStart(f"conda-forge: {done.stderr.strip().splitlines()[-1:]}")


@contextmanager
def compose_engine(folder: Path) -> Iterator[dict[str, str]]:
    """Start podman's Docker API and yield the environment that points `docker compose` at it."""
    ensure_programs()
    settings, docker, socket = folder / "engine.conf", folder / "docker", folder / "engine.sock"
    settings.write_text(SETTINGS)
    docker.write_text(DOCKER)
    docker.chmod(0o755)
    own = {**os.environ, "CONTAINERS_CONF": str(settings), "DISABLE_HC_SYSTEMD": "true"}
    serve = f"ip link set lo up; exec podman system service --time 0 unix://{socket}"
    service = subprocess.Popen(["unshare", "--net", "sh", "-c", serve], env=own)
    stopping = Event()
    health = Thread(target=_watch_health, args=(own, stopping), daemon=True)
    try:
        ends = time.monotonic() + START_TIMEOUT
        while not socket.exists():
            if service.poll() is not None or time.monotonic() > ends:
                raise CannotStart("podman does not serve Docker's API.")
            time.sleep(0.1)
        health.start()
        path = os.pathsep.join([str(folder), str(PROGRAMS / "bin"), os.environ["PATH"]])
        yield {
            **os.environ,
            "PATH": path,
            "DOCKER_HOST": f"unix://{socket}",
            "ENGINE_NETWORK": f"/proc/{service.pid}/ns/net",
        }
    finally:
        stopping.set()
        service.terminate()
        service.wait()


def _watch_health(environment: dict[str, str], stopping: Event) -> None:
    """Run the health checks of starting containers, which podman normally leaves to systemd."""
    while not stopping.wait(HEALTH_SECONDS):
        listed = ["podman", "ps", "--filter", "health=starting", "--format", "{{.Names}}"]
        found = subprocess.run(listed, env=environment, capture_output=True, text=True, check=False)
        for name in found.stdout.split():
            ask = ["podman", "healthcheck", "run", name]
            subprocess.run(ask, env=environment, capture_output=True, check=False)
