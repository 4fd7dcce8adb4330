"""Substitutes for the base images and third-party images, from Debian's and conda-forge's packages.

They serve hosts without access to an image registry, and accept the same settings. They hold this
host's certificates and settings for its package sources, so they must not be published.
"""

from __future__ import annotations

import re
import shutil
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from deploy.images.build import compose
from deploy.images.engine import Engine
from deploy.local import conda
from deploy.local.other_suites import MIRROR
from deploy.local.output import long_step
from deploy.local.paths import ROOT

HERE = Path(__file__).with_name("stand_ins")
SUITES = {
    "debian:12": "bookworm",
    "bookworm": "bookworm",
    "debian:13": "trixie",
    "trixie": "trixie",
}
"""The Debian suite that an image's name mentions."""
FROM_TESTING = ("caddy", "rabbitmq", "prometheus", "alertmanager")
FROM_CONDA = {
    "node:": "nodejs",
    "python:3.15.": "python",
    "chrislusf/seaweedfs:": "seaweedfs",
    "rabbitmq:4.2.": "rabbitmq-server",
    "traefik:": "traefik",
}
"""The conda-forge package for the names that begin like this."""
HOST_SETTINGS = ("/etc/apt/apt.conf.d", "/etc/pip.conf", "/usr/local/share/ca-certificates")


def names(checkout: Path = ROOT) -> list[str]:
    """Return the base images of the Containerfile, and the third-party images of compose.yaml."""
    containerfile = (checkout / "deploy" / "images" / "Containerfile").read_text()
    others = (each["image"] for each in compose(checkout)["services"].values())
    return [
        *re.findall(r"^ARG \w+=(\S+)", containerfile, re.M),
        *(re.sub(r"\$\{\w{1,40}:-|\}", "", each) for each in others if ".invalid/" not in each),
    ]


def build_stand_ins(engine: Engine, wanted: list[str]) -> None:
    """Build the substitutes that the engine does not have yet."""
    for name in wanted:
        if not engine.docker("images", "--quiet", name):
            with TemporaryDirectory() as context, long_step(f"Building a substitute for {name}"):
                _build(engine, name, Path(context))


def _build(engine: Engine, name: str, context: Path) -> None:
    repository, _, tag = name.partition(":")
    target, version = repository.rpartition("/")[2], tag.lstrip("v").partition("-")[0]
    suite = next((SUITES[each] for each in SUITES if each in name), "trixie")
    shutil.copytree(HERE, context, dirs_exist_ok=True)
    arguments = {"VERSION": version}
    if package := next((FROM_CONDA[x] for x in FROM_CONDA if name.startswith(x)), None):
        prefix = conda.install(package, conda.VERSIONS.get(package, version))
        shutil.copytree(prefix, context / "prefix", symlinks=True)
        arguments["PREFIX"], target = str(prefix), f"conda-{target}"
    elif target in FROM_TESTING:
        suite = "testing"
    arguments["DEBIAN"] = _debian(engine, suite)
    options = (f"--build-arg={key}={value}" for key, value in arguments.items())
    own = (f"--file={context}/Containerfile", f"--target={target}", f"--tag={name}")
    engine.docker("build", "--network=host", *options, *own, str(context))


def _debian(engine: Engine, suite: str) -> str:
    """Return a minimal image of a Debian suite, which is built on first use."""
    name = f"entreprenorportalen.invalid/debian:{suite}"
    if engine.docker("images", "--quiet", name):
        return name
    with TemporaryDirectory() as made:
        root, archive = Path(made, "root"), f"{made}/root.tar"
        command = ["debootstrap", "--variant=minbase", "--include=ca-certificates", suite]
        subprocess.run([*command, str(root), MIRROR], stdout=subprocess.DEVNULL, check=True)
        present = [each for each in HOST_SETTINGS if Path(each).exists()]
        subprocess.run(["cp", "--parents", "-r", *present, str(root)], check=True)
        subprocess.run(["chroot", root, "update-ca-certificates"], capture_output=True, check=True)
        unused = ("--exclude=./var/cache/apt", "--exclude=./var/lib/apt/lists")
        subprocess.run(["tar", "-C", str(root), *unused, "-cf", archive, "."], check=True)
        engine.docker("import", archive, name)
    return name
