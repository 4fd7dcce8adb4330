"""Matching of a rule against a case, and detection of rules that can no longer be applied."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.checks_of_fields import CONDITION_FIELD_TYPES
from services.cases.catalogue.form_check import Values, condition_holds, condition_values
from services.cases.contract.types.case_rules import CaseRuleKind, RuleFault, RuleTerms
from services.cases.contract.types.enums import Texts
from services.cases.domain.zones import FALLBACK

YES_NO: dict[str, Texts] = {
    "yes": {"nb": "Ja", "nn": "Ja", "en": "Yes"},
    "no": {"nb": "Nei", "nn": "Nei", "en": "No"},
}


@dataclass(frozen=True)
class Setup:
    """The things at a utility that a rule can refer to."""

    types: Mapping[str, CaseType]
    """The newest version of each case type, by code."""
    zones: Mapping[str, str]
    """Zone names by code."""
    caseworker_ids: frozenset[str]


def matches(kind: CaseRuleKind, terms: RuleTerms, case_type: str, zone: str, shown: Values) -> bool:
    """Return whether a case meets a rule's conditions; `zone` is that of its property."""
    if terms.case_type not in {"", case_type} or (terms.zones and zone not in terms.zones):
        return False
    if not condition_holds(terms.answers, shown):
        return False
    # An answer that the rule does not list must reach a caseworker, even beside a listed one.
    return kind == "routing" or all(
        condition_values(shown[name]) <= set(allowed) for name, allowed in terms.answers.items()
    )


def can_be_accepted(case_type: CaseType) -> bool:
    """Return whether cases of the type have the action `accept_notice`."""
    return case_type.definition.lifecycle == "notice" and case_type.definition.work is not None


def possible_answers(case_type: CaseType | None, name: str) -> dict[str, Texts]:
    """Return a field's answers with their labels; empty if no condition can refer to the field."""
    field = case_type.fields.get(name) if case_type else None
    if field is None or field.type not in CONDITION_FIELD_TYPES:
        return {}
    return {choice.value: choice.label for choice in field.choices} or YES_NO


def find_faults(
    kind: CaseRuleKind, terms: RuleTerms, setup: Setup
) -> Iterator[tuple[str, RuleFault]]:
    """Yield each fault of a rule, with the path of the field that has it."""
    case_type = setup.types.get(terms.case_type)
    if terms.case_type and case_type is None:
        yield "case_type", "type_missing"
    elif kind == "acceptance" and not (case_type and can_be_accepted(case_type)):
        yield "case_type", "type_not_notice"
    for name, allowed in terms.answers.items():
        possible = possible_answers(case_type, name)
        if not possible:
            yield f"answers.{name}", "question_missing"
        elif not possible.keys() >= set(allowed):
            yield f"answers.{name}", "answer_missing"
    zones = {FALLBACK, *setup.zones}
    if not zones.issuperset(terms.zones):
        yield "zones", "zone_missing"
    if terms.to_zone and terms.to_zone not in zones:
        yield "to_zone", "zone_missing"
    if terms.to_caseworker and terms.to_caseworker not in setup.caseworker_ids:
        yield "to_caseworker", "caseworker_left"
