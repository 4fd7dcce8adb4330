"""Third-party development tools, each installed in its own virtual environment in `var/`.

This keeps their dependencies out of the portal's processes.
"""

import subprocess
import sys
from pathlib import Path

from deploy.local.output import echo
from deploy.local.paths import ROOT
from deploy.local.venv import digest


def program(name: str, command: str = "") -> Path:
    """Return the path of a tool, installing it from its lock file on first use.

    `command` is needed if it differs from the name of its package.
    """
    lock = ROOT / f"requirements-{name}.lock"
    place = ROOT / "var" / f"{name}-{digest(lock)[:12]}"
    found = place / "bin" / (command or name)
    if not found.exists():
        echo(f"Installing {name}")
        subprocess.run([sys.executable, "-m", "venv", "--clear", str(place)], check=True)
        pip = [str(place / "bin" / "pip"), "install", "--quiet", "--disable-pip-version-check"]
        subprocess.run([*pip, "--require-hashes", "-r", str(lock)], check=True)
    return found
