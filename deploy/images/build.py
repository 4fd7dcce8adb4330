"""Build every image with Debian's podman, without access to an image registry.

The base images named in the Containerfile are replaced by one built from Debian's packages, and
Node.js is mounted from the host.
"""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from deploy.images.contents import bill_of_materials
from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.local.paths import ROOT

CONTAINERFILE = ROOT / "deploy" / "images" / "Containerfile"
OWN_BASE = "localhost/entreprenorportalen/debian"
WITH_PYTHON = "ca-certificates,python-is-python3,python3,python3-venv"
NPM = "../lib/node_modules/npm/bin/npm-cli.js"
HOST_MOUNTS = {
    "/etc/apt/sources.list.d": "ro",
    "/etc/pip.conf": "ro",
    "/etc/ssl/certs": "O",  # overlay: writes are discarded after each build step
    "/root/.npmrc": "ro",
    "/usr/bin/node": "ro",
    "/usr/etc/npmrc": "ro",
    "/usr/lib/node_modules": "ro",
}
"""Host paths mounted during a build: package source configuration and Node.js."""


def podman(*arguments: str) -> str:
    """Run podman and return its output. Raises CannotStart with the error output."""
    command = ["podman", "--runtime", "runc", "--cgroup-manager", "cgroupfs", *arguments]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        reason = "\n".join((done.stderr or done.stdout).strip().splitlines()[-12:])
        raise CannotStart(f"podman {arguments[0]} failed:\n{reason}")
    return done.stdout.strip()


def image(target: str) -> str:
    """Return the image name that compose.yaml uses for a Containerfile target."""
    return f"entreprenorportalen.invalid/{target}"


def targets() -> list[str]:
    """Return the Containerfile stages that have a CMD and are built as images."""
    stages = re.split(r"^FROM ", CONTAINERFILE.read_text(), flags=re.M)[1:]
    return [stage.split()[2] for stage in stages if "\nCMD " in stage]


def build(bills: Path) -> None:
    """Build all images and write each one's bill of materials to the folder `bills`."""
    options = base_image_options(CONTAINERFILE)
    options += ["--ignorefile", f"{CONTAINERFILE}.dockerignore"]
    bills.mkdir(parents=True, exist_ok=True)
    for target in targets():
        podman("build", *options, "--target", target, "--tag", image(target), str(ROOT))
        place = Path(podman("image", "mount", image(target)))
        bill = bill_of_materials(place, target)
        podman("image", "unmount", image(target))
        (bills / f"{target}.json").write_text(json.dumps(bill, indent=1))
        size = int(podman("image", "inspect", "--format", "{{.Size}}", image(target)))
        echo(f"{image(target)}: {size / 1e6:.0f} MB, {len(bill['components'])} packages")


def base_image_options(containerfile: Path) -> list[str]:
    """Return `podman build` options that substitute the local Debian base image."""
    options = ["--file", str(containerfile), "--isolation", "chroot", "--network", "host"]
    _make_base()
    named = re.findall(r"^ARG (\w+)=", containerfile.read_text(), re.M)
    options += [f"--build-arg={name}={OWN_BASE}" for name in named]
    seen = [(place, how) for place, how in HOST_MOUNTS.items() if Path(place).exists()]
    return options + [f"--volume={place}:{place}:{how}" for place, how in seen]


def _make_base() -> None:
    """Build a minimal Debian 12 base image with Python, unless it already exists."""
    if podman("images", "--quiet", OWN_BASE):
        return
    with tempfile.TemporaryDirectory() as folder:
        root, archive = Path(folder) / "root", Path(folder) / "root.tar"
        command = ["debootstrap", "--variant=minbase", f"--include={WITH_PYTHON}", "bookworm"]
        subprocess.run([*command, str(root)], stdout=subprocess.DEVNULL, check=True)
        for left in ("var/cache/apt", "var/lib/apt/lists"):
            shutil.rmtree(root / left)
        (root / "usr/bin/npm").symlink_to(NPM)
        subprocess.run(["tar", "-C", str(root), "-cf", str(archive), "."], check=True)
        podman("import", str(archive), OWN_BASE)
