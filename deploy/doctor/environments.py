"""Read each process's environment from a data folder or a site folder."""

from __future__ import annotations

import json
import os
from pathlib import Path

from deploy.doctor.runner import Environments


def read_environments(folder: Path) -> Environments:
    """Read the `environment.json` of a local instance or the `env/*.env` files of a site.

    The result is empty if the folder has neither.
    """
    local = folder / "environment.json"
    if local.exists():
        return dict(json.loads(local.read_text()))
    inherited = {name: os.environ[name] for name in ("PATH", "LANG") if name in os.environ}
    return {file.stem: inherited | _read_env(file) for file in (folder / "env").glob("*.env")}


def _read_env(file: Path) -> dict[str, str]:
    """Parse an env file in Compose's `raw` format, which has no quotes or escapes."""
    return dict(line.split("=", 1) for line in file.read_text().split("\n") if "=" in line)
