"""The case types that a rule of law applies to; see statutory.yaml."""

from __future__ import annotations

from functools import cache
from pathlib import Path

import yaml
from pydantic import BaseModel


class StatutoryTypes(BaseModel):
    """The content of the file."""

    deemed_grants: dict[str, str]
    repair_notice: str


@cache
def statutory_types() -> StatutoryTypes:
    content = Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")
    return StatutoryTypes.model_validate(yaml.safe_load(content))
