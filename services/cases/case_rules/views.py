"""Views of rules, with labels and faults."""

from __future__ import annotations

from collections.abc import Sequence

from services.cases.case_rules import store
from services.cases.case_rules.rules import Setup, can_be_accepted, find_faults, possible_answers
from services.cases.catalogue.case_type import CaseType
from services.cases.contract.types.case_rules import (
    AnswerCondition,
    CaseRules,
    CaseRuleView,
    RuleCaseType,
)
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import PersonRef
from services.cases.model import CaseRule, KnownPerson
from services.chassis.db.work import Work


def current_rules(work: Work) -> CaseRules:
    setup = store.load_setup(work.session, work.actor.utility, work.now)
    rules = store.list_current(work.session, work.actor.utility)
    return CaseRules(
        items=[_view(work, rule, setup) for rule in rules],
        case_types=[
            RuleCaseType(
                code=code, title=each.definition.title, can_be_accepted=can_be_accepted(each)
            )
            for code, each in setup.types.items()
        ],
    )


def count_faulty(work: Work) -> int:
    """Count the enabled rules that a fault prevents from being applied."""
    session, utility = work.session, work.actor.utility
    if rules := [each for each in store.list_stored(session, utility) if each.terms.enabled]:
        setup = store.load_setup(session, utility, work.now)
        return sum(any(find_faults(each.kind, each.terms, setup)) for each in rules)
    return 0


def rule_views(work: Work, rules: Sequence[CaseRule]) -> list[CaseRuleView]:
    """Build a view of each rule version."""
    setup = store.load_setup(work.session, work.actor.utility, work.now)
    return [_view(work, rule, setup) for rule in rules]


def _view(work: Work, rule: CaseRule, setup: Setup) -> CaseRuleView:
    terms = rule.terms
    case_type = setup.types.get(terms.case_type)
    return CaseRuleView(
        rule_id=rule.id,
        kind=rule.kind,
        version=rule.version,
        terms=terms,
        type_title=case_type.definition.title if case_type else None,
        zone_names=[setup.zones.get(code, "") for code in terms.zones],
        conditions=_conditions(case_type, terms.answers),
        to_zone_name=setup.zones.get(terms.to_zone, ""),
        to_caseworker=_person(work, terms.to_caseworker),
        faults=list(dict.fromkeys(fault for _, fault in find_faults(rule.kind, terms, setup))),
        saved_at=rule.saved_at,
        saved_by=_person(work, rule.saved_by_id),
    )


def _conditions(case_type: CaseType | None, answers: dict[str, list[str]]) -> list[AnswerCondition]:
    """Label the conditions, in the order of the form and with removed questions last."""
    fields = case_type.fields if case_type else {}
    names = [*(name for name in fields if name in answers), *sorted(answers.keys() - fields.keys())]
    return [
        AnswerCondition(
            question=fields[name].label if name in fields else _untranslated(name),
            answers=[
                possible_answers(case_type, name).get(value) or _untranslated(value)
                for value in answers[name]
            ],
        )
        for name in names
    ]


def _untranslated(code: str) -> Texts:
    return {"nb": code, "nn": code, "en": code}


def _person(work: Work, person_id: str | None) -> PersonRef | None:
    if not person_id:
        return None
    person = work.session.get(KnownPerson, person_id)
    return PersonRef(person_id=person_id, name=person.name if person else "")
