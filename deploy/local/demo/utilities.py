"""The demo's water utilities, read from `utilities.yaml`."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from pathlib import Path
from typing import Any

import yaml

FILE = Path(__file__).with_name("utilities.yaml")
NON_IDENTITY_KEYS = {"on_call", "contacts", "hosts", "opens_at"}
"""Keys of `utilities.yaml` that are not part of the identity service's `UtilityView`."""


@lru_cache(maxsize=1)
def utilities() -> list[dict[str, Any]]:
    """Return the utilities in the order of the file."""
    read: list[dict[str, Any]] = yaml.safe_load(FILE.read_text(encoding="utf-8"))["utilities"]
    return read


def urls(item: dict[str, Any], port: int | str) -> dict[str, str]:
    """Return the local URLs of a utility's contractor and operator portals."""
    return {portal: f"http://{host}:{port}" for portal, host in item["hosts"].items()}


def views(port: int | str) -> Iterator[dict[str, Any]]:
    """Yield the `UtilityView` fields of each utility, for the identity service."""
    for item in utilities():
        own = urls(item, port)
        fields = {name: value for name, value in item.items() if name not in NON_IDENTITY_KEYS}
        yield {**fields, "contractor_url": own["contractor"], "operator_url": own["operator"]}
