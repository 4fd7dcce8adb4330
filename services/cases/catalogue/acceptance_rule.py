"""Loads the built-in rule for automatic acceptance."""

from __future__ import annotations

from functools import lru_cache

from services.cases.catalogue.files import HERE, read_mapping
from services.cases.contract.types.case_rules import RuleTerms

METER_REPLACEMENT_ID = "meter-replacement"


@lru_cache(maxsize=1)
def meter_replacement() -> RuleTerms:
    """Load acceptance_rule.yaml (cached)."""
    return RuleTerms.model_validate(read_mapping(HERE / "acceptance_rule.yaml"))
