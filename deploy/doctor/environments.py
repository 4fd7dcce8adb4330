"""Read each process's environment from a data folder or a site folder."""

from __future__ import annotations

import json
import os
from pathlib import Path

from deploy.doctor.runner import Environments


def read_environments(folder: Path) -> Environments:
    """From the `environment.json` that `up` writes, or the `env/*.env` of `deploy.images`.

    Empty if the folder has neither.
    """
    local = folder / "environment.json"
    if local.exists():
        return dict(json.loads(local.read_text()))
    inherited = {name: os.environ[name] for name in ("PATH", "LANG") if name in os.environ}
    return {file.stem: inherited | _read_env(file) for file in (folder / "env").glob("*.env")}


def _read_env(file: Path) -> dict[str, str]:
    """Compose's `raw` format: values have no quotes or escapes."""
    return dict(line.split("=", 1) for line in file.read_text().split("\n") if "=" in line)
