"""Loads prefill.yaml, which lists the fields that are prefilled in a new draft."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from typing import Literal

from services.cases.catalogue.files import HERE, read_mapping


@dataclass(frozen=True)
class Prefill:
    """Names of prefilled fields, grouped by the source of their values."""

    reference: list[str]
    firm: dict[str, Literal["name", "orgnr"]]
    last: list[str]


@lru_cache(maxsize=1)
def prefill() -> Prefill:
    """Load prefill.yaml (cached). Raises CatalogueInvalid if it is not valid YAML."""
    return Prefill(**read_mapping(HERE / "prefill.yaml"))
