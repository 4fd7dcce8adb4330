"""Install Debian packages without starting or enabling their services. Standard library only.

The portal runs private servers. Other apt processes, and the services of other packages, are not
affected.
"""

import fcntl
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from deploy.local.failure import CannotStart
from deploy.local.paths import ROOT

LOCK_WAIT_SECONDS = 600
RETRY_SECONDS = 1
POLICY = """#!/bin/sh
# Entreprenorportalen writes this file while it installs packages. It is safe to delete.
[ -n "$ENTREPRENORPORTALEN_INSTALLING" ] && exit 101
# invoke-rc.d puts the action in parentheses if the service is disabled.
case "$*" in *"("*) exit 101 ;; esac
"""
"""A policy-rc.d that blocks only the services which our own apt process would start."""
NEW_PACKAGE = re.compile(r"^Unpacking (\S+) \(\S+\) \.\.\.", re.MULTILINE)
"""dpkg's line for a first installation. That of an upgrade adds `over (version)`."""


def install(names: Sequence[str]) -> None:
    """Install the packages, waiting for other apt processes. Raises CannotStart.

    The installer has its own session, so it finishes and cleans up after Ctrl-C or a hang-up.
    """
    with subprocess.Popen(
        [sys.executable, "-m", __name__, *names],
        cwd=ROOT,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.PIPE,
        text=True,
        start_new_session=True,
    ) as installer:
        _, problem = installer.communicate()
    if installer.returncode != 0:
        raise CannotStart(problem.strip() or "The installation of Debian packages was stopped.")


def _install(names: Sequence[str]) -> None:
    system = Path(os.environ.get("DPKG_ROOT") or "/")  # as dpkg and invoke-rc.d find it
    with (system / "run/entreprenorportalen-apt.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # two installers would remove each other's policy
        _check("update", _apt("update"))
        enabled = _boot_links(system)
        with _policy(system / "usr/sbin/policy-rc.d"):
            done = _apt("install", "-y", "--no-install-recommends", *names)
        _disable(_boot_links(system) - enabled, NEW_PACKAGE.findall(done.stdout))
        _check("install", done)


def _apt(*arguments: str) -> subprocess.CompletedProcess[str]:
    """Run apt-get, again while another process holds one of its locks.

    apt's own `DPkg::Lock::Timeout` covers neither the package lists nor the download folder.
    """
    environment = os.environ | {
        "DEBIAN_FRONTEND": "noninteractive",
        "ENTREPRENORPORTALEN_INSTALLING": "1",
        "LC_ALL": "C.UTF-8",  # the output is parsed
        "LANGUAGE": "",
    }
    deadline = time.monotonic() + LOCK_WAIT_SECONDS
    while True:
        command = ["apt-get", "-q", *arguments]
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        if "E: Could not get lock" not in done.stderr or time.monotonic() > deadline:
            return done
        time.sleep(RETRY_SECONDS)


def _check(command: str, done: subprocess.CompletedProcess[str]) -> None:
    if done.returncode != 0:
        reason = (done.stderr or done.stdout).strip().splitlines()[-1:]
        raise CannotStart(f"apt-get {command} failed: {' '.join(reason)}")


@contextmanager
def _policy(file: Path) -> Iterator[None]:
    """Apply our policy during the block, unless the machine has its own.

    A file with our text was left by an installer that was killed, and is removed too.
    """
    if os.path.lexists(file) and not (file.is_file() and file.read_bytes() == POLICY.encode()):
        yield
        return
    file.write_text(POLICY)
    file.chmod(0o755)
    try:
        yield
    finally:
        file.unlink(missing_ok=True)


def _boot_links(system: Path) -> set[Path]:
    """Return the links by which systemd and System V init start services."""
    links = (*system.glob("etc/systemd/system/*.wants/*"), *system.glob("etc/rc?.d/S*"))
    return set(filter(Path.is_symlink, links))


def _disable(links: set[Path], packages: Sequence[str]) -> None:
    """Disable those of the links that start a unit or init script of one of the packages."""
    if not packages:
        return
    listing = ["dpkg-query", "--listfiles", *packages]
    files = subprocess.run(listing, capture_output=True, text=True, check=False).stdout
    ours = set(re.findall(r"/(?:systemd/system|init\.d)/([^/\n]+)$", files, re.MULTILINE))
    for link in links:
        if link.readlink().name not in ours:
            continue
        if link.parent.suffix == ".d":
            link.rename(link.with_name(f"K{link.name[1:]}"))  # as `update-rc.d disable` does
        else:
            link.unlink()  # as `systemctl disable` does


if __name__ == "__main__":
    try:
        _install(sys.argv[1:])
    except CannotStart as problem:
        sys.exit(str(problem))
