"""Pinned programs from conda-forge. Standard library only."""

import os
import shutil
import subprocess
from pathlib import Path

from deploy.local.failure import CannotStart
from deploy.local.output import long_step

VERSIONS = {"rabbitmq-server": "4.2.5", "seaweedfs": "4.18", "caddy": "2.11.2"}
"""Servers that tests run outside containers. conda-forge may lack the version of compose.yaml."""
DOCKER_TOOLS = {"docker-cli": "29.5.2", "docker-compose": "5.5.1"}
CHART_TOOLS = {
    "kubernetes-helm": "4.2.0",
    "kubernetes-server": "1.34.3",
    "kubernetes-client": "1.34.3",
    "kubernetes-node": "1.34.3",
    "etcd": "3.4.16",
    "coredns": "1.8.4",
    "cni-plugins": "1.3.0",
}
"""The programs that check and run the Helm chart."""
RABBITMQ_SERIES = VERSIONS["rabbitmq-server"].rpartition(".")[0]
READABLE_BY_ALL = 0o022
"""The umask for installation: under root, each server runs as its own user and must read it."""


def selected_rabbitmq() -> Path | None:
    """Return the prefix of the RabbitMQ that `RABBITMQ` selects, or None for Debian's.

    Raises CannotStart.
    """
    wanted = os.environ.get("RABBITMQ")
    if not wanted:
        return None
    if wanted not in (RABBITMQ_SERIES, VERSIONS["rabbitmq-server"]):
        raise CannotStart(
            f"RABBITMQ must be {RABBITMQ_SERIES}, or unset for Debian's version; not {wanted!r}."
        )
    return install("rabbitmq-server")


def prefer_deployed_rabbitmq() -> None:
    """Select conda-forge's RabbitMQ 4, unless `RABBITMQ` is set or micromamba is
    missing. Its clusters recover differently from those of Debian's version.
    """
    if shutil.which("micromamba"):
        os.environ.setdefault("RABBITMQ", RABBITMQ_SERIES)


def install(package: str, version: str = "") -> Path:
    """Return a conda package's prefix, installing it on first use. Raises CannotStart."""
    version = version or (VERSIONS | DOCKER_TOOLS | CHART_TOOLS)[package]
    prefix = cache_folder() / f"{package}-{version}"
    complete = prefix / ".complete"
    if complete.exists():
        return prefix
    if shutil.which("micromamba") is None:
        raise CannotStart(
            f"{package} {version} comes from conda-forge and needs micromamba, which is not in"
            " PATH. Install it (https://mamba.readthedocs.io) and try again."
        )
    shutil.rmtree(prefix, ignore_errors=True)  # left by an interrupted installation
    command = ["micromamba", "create", "--yes", "--quiet", "--prefix", str(prefix)]
    command += ["--override-channels", "--channel", "conda-forge", f"{package}=={version}"]
    with long_step(f"Installing from conda-forge: {package} {version}"):
        done = subprocess.run(
            command, capture_output=True, text=True, check=False, umask=READABLE_BY_ALL
        )
    if done.returncode != 0:
        reason = " ".join((done.stderr or done.stdout).strip().splitlines()[-1:])
        raise CannotStart(f"micromamba could not install {package} {version}: {reason}")
    complete.touch()
    return prefix


def cache_folder() -> Path:
    """Return the installation folder.

    Root uses /var/cache: the servers' users cannot read /root.
    """
    if os.geteuid() == 0:
        return Path("/var/cache/entreprenorportalen")
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "entreprenorportalen"
