"""The front-end packages (design system, htmx, maps), exactly those of `package-lock.json`.

Standard library only.
"""

import fcntl
import hashlib
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

from deploy.local.failure import CannotStart
from deploy.local.output import long_step
from deploy.local.paths import ROOT

SHARED = ROOT / "gateway/ui"
PACKAGES = (ROOT / "package.json", ROOT / "package-lock.json")
INSTALL = ("npm", "ci", "--ignore-scripts", "--engine-strict", "--loglevel=error")
BUILD = ("npm", "run", "--silent", "build")


def ensure() -> None:
    """Install what is missing or changed, and bundle the scripts when one of them has changed."""
    scripts = sorted([*SHARED.glob("*js"), *SHARED.glob("static/js/*.js")])
    _ensure_made(".installed", PACKAGES, INSTALL, "Installing front-end packages")
    _ensure_made(".built", (*PACKAGES, *scripts), BUILD, "Bundling the pages' scripts")


def _ensure_made(name: str, sources: Sequence[Path], step: Sequence[str], title: str) -> None:
    """Run a build step if the checksum of its sources has changed.

    The checksum is stored only after success, so a failed step runs again next time.
    """
    stamp = ROOT / "node_modules" / name
    checksum = hashlib.sha256(b"".join(source.read_bytes() for source in sources)).hexdigest()
    with PACKAGES[0].open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not stamp.exists() or stamp.read_text() != checksum:
            stamp.unlink(missing_ok=True)
            with long_step(title):
                _run(step)
            stamp.write_text(checksum)


def _run(step: Sequence[str]) -> None:
    if shutil.which("npm") is None:
        raise CannotStart(
            "Node.js 26 with npm is missing: it installs the portal's front-end packages."
        )
    done = subprocess.run(step, cwd=ROOT, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        output = (done.stderr or done.stdout).strip().splitlines()
        reason = " ".join(output[:5]) or "no reason given"
        raise CannotStart(f"{' '.join(step[:3])} failed: {reason}")
