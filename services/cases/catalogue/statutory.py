"""The case types that a rule of law applies to; see statutory.yaml."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

import yaml
from pydantic import BaseModel

from services.cases.catalogue.form_check import condition_values


class DeemedGrantRule(BaseModel):
    """The section under which an application may count as granted, and its exceptions."""

    section: str
    unless_only: dict[str, list[str]] = {}

    def applies_to(self, form: dict[str, Any]) -> bool:
        """Return whether no answer exempts the case. An unanswered question exempts nothing."""
        given = ((condition_values(form.get(x)), exempt) for x, exempt in self.unless_only.items())
        return not any(answers and answers <= set(exempt) for answers, exempt in given)


class StatutoryTypes(BaseModel):
    """The content of the file."""

    deemed_grants: dict[str, DeemedGrantRule]
    lapse_from_application: list[str]
    repair_order: str
    repair_notice: str


@cache
def statutory_types() -> StatutoryTypes:
    content = Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")
    return StatutoryTypes.model_validate(yaml.safe_load(content))
