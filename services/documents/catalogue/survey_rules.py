"""The survey requirements of each case type, from `survey_rules.yaml`."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path

import yaml
from pydantic import BaseModel, ConfigDict, Field

from services.documents.contract.surveys import SurveyObject

ANY_TYPE = "any"


class SurveyRule(BaseModel):
    """The object kinds that a survey must contain, and its maximum distance from the property."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    objects: list[SurveyObject]
    metres: int = Field(gt=0)


@lru_cache(maxsize=1)
def table() -> dict[str, SurveyRule]:
    """Load and cache the survey rules, keyed by case type."""
    source = Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")
    return {code: SurveyRule(**rule) for code, rule in yaml.safe_load(source).items()}


def rule_for(case_type: str) -> SurveyRule:
    return table().get(case_type, table()[ANY_TYPE])
