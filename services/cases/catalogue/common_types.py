"""The case types that each profession submits most often."""

from __future__ import annotations

from collections.abc import Collection
from functools import cache
from pathlib import Path

import yaml


def common_types(professions: Collection[str]) -> list[str]:
    """Return the type codes of the professions, in the order of `common_types.yaml`."""
    return [code for name, codes in _read().items() if name in professions for code in codes]


@cache
def _read() -> dict[str, list[str]]:
    text = Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")
    by_profession: dict[str, list[str]] = yaml.safe_load(text)
    return by_profession
