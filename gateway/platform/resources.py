"""Find the templates and translations of `ui/` and of every feature."""

from __future__ import annotations

from pathlib import Path

GATEWAY = Path(__file__).parents[1]


def resource_folders(name: str) -> list[Path]:
    """Return every folder of that name, such as `locales` or `templates/operator`."""
    return [GATEWAY / "ui" / name, *sorted(GATEWAY.glob(f"features/*/{name}"))]
