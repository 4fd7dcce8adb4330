"""Derives what a case's approval means, and which terms for the work apply, from its answers."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import Protocol

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.catalogue.form_check import Values, condition_holds
from services.cases.contract.types.approvals import WITHOUT_WORK, Approval, ApprovalTerms
from services.cases.contract.types.completion import WorkTerms

PLANNED = ("planned_start", "planned_end")
AFTER_THE_WORK = ApprovalTerms(means="work_done")


class HasCome(Protocol):
    """Says whether a day had come when the form was sent."""

    def __call__(self, day: date, /, *, is_plan: bool) -> bool: ...


def approval_of(
    case_type: CaseType,
    form: Values,
    work: WorkTerms | None,
    has_come: HasCome | None = None,
    *,
    is_after_the_work: bool = False,
) -> Approval | None:
    """Return what approving the form means; None for an appeal or a repair order."""
    facts = facts_of(case_type, form)
    entries = [x for x in _entries(case_type.definition) if condition_holds(x.when, facts)]
    note = next((each.note for each in entries if each.note), None)
    for each in [AFTER_THE_WORK] if is_after_the_work else entries:
        if _have_passed(case_type, form, each, has_come):
            answers = case_type.answers(form) if each.means == "permit_for_period" else {}
            return Approval(
                meaning=each.means,
                waits=each.waits,
                has_work=work is not None and each.means not in WITHOUT_WORK,
                valid_until=answers.get("period_end") or answers.get("planned_end"),
                note=note,
            )
    return None


def _entries(definition: CaseTypeDefinition) -> Iterator[ApprovalTerms]:
    """Yield the type's reports of finished work, its own entries, and the default."""
    for report in definition.work.reported_done if definition.work else ():
        yield ApprovalTerms(means="work_done", when=report.when, passed=[report.date])
    yield from definition.approval
    if definition.lifecycle == "statement" or definition.asks_for_document:
        yield ApprovalTerms(means="statement")
    elif definition.lifecycle in ("decision", "notice"):
        yield ApprovalTerms(means="permit_to_build", waits=True)


def _have_passed(
    kind: CaseType, form: Values, terms: ApprovalTerms, has_come: HasCome | None
) -> bool:
    """Return whether at least one date is given, and all had passed. A column needs every row."""
    shown, passed = kind.visible(form) if terms.passed else {}, []
    if shown and kind.roles.read(shown).get("is_done") is False:
        return False  # the firm's own word counts for more than the dates
    for name, _, column in (path.partition(".") for path in terms.passed):
        if name in shown:
            days = [row.get(column) for row in shown[name]] if column else [shown[name]]
            is_plan = kind.fields[name].role in PLANNED
            passed += [
                bool(day and has_come and has_come(date.fromisoformat(day), is_plan=is_plan))
                for day in days
            ]
    return all(passed) if passed else not terms.passed


def facts_of(case_type: CaseType, form: Values) -> Values:
    """Return what conditions can test: choices, columns, and whether other fields are answered."""
    shown, facts = case_type.visible(form), {}
    for name, field in case_type.fields.items():
        is_choice = field.type in ("choice", "choices", "yes_no")
        facts[name] = shown.get(name) if is_choice else name in shown
        for column in field.columns:
            facts[f"{name}.{column.name}"] = [row.get(column.name) for row in shown.get(name, ())]
    return facts


def work_for(case_type: CaseType, form: Values, work: WorkTerms) -> WorkTerms:
    """Return the terms with only the orders, documentation and obligations that apply."""
    facts = facts_of(case_type, form)

    def applies(when: dict[str, list[str]], unless: dict[str, list[str]] | None = None) -> bool:
        return condition_holds(when, facts) and not (unless and condition_holds(unless, facts))

    return work.model_copy(
        update={
            "orders": [x for x in work.orders if applies({}, work.orders_unless.get(x))],
            "orders_first": {x: when for x, when in work.orders_first.items() if applies(when)},
            "documentation": [x for x in work.documentation if applies(x.shown_when, x.unless)],
            "duties": [x for x in work.duties if applies(x.shown_when)],
        }
    )
