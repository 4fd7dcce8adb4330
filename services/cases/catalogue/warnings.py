"""Answers that are valid but probably mistakes."""

from __future__ import annotations

from datetime import date

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.form_check import Values, violated_rules
from services.cases.contract.types.drafts import CaseRef
from services.cases.contract.types.forms import AnswerWarning, WarningCode
from services.chassis.norway.places import parse_street

OLD_METER, NEW_METER = "old_meter_number", "new_meter_number"
"""The roles of a case's meter numbers. Each has an index on the `case` table."""
PLANNED_DATES = ("planned_start", "planned_end", "takeover_date", "period_end")


def warning(
    case_type: CaseType, role: str, code: WarningCode, value: str, case: CaseRef | None = None
) -> AnswerWarning:
    """Build a warning about the field that has a role."""
    found = warning_at(case_type, case_type.roles.name(role), code, value)
    return found.model_copy(update={"case": case})


def warning_at(case_type: CaseType, field: str, code: WarningCode, value: str) -> AnswerWarning:
    """Build a warning. Its key includes the value, so a changed answer is questioned again."""
    step, key = case_type.definition.step_of(field), f"{field}:{code}:{value[:200]}"
    return AnswerWarning(field=field, code=code, step=step, value=value, key=key)


def passed_dates(case_type: CaseType, form: Values, today: date) -> list[AnswerWarning]:
    """Return a warning for each planned date before `today`."""
    return [
        warning_at(case_type, name, "planned_date_passed", value)
        for name, value in case_type.visible(form).items()
        if case_type.fields[name].role in PLANNED_DATES and value < today.isoformat()
    ]


def unusual_answers(case_type: CaseType, form: Values) -> list[AnswerWarning]:
    """Return a warning for each of the type's warning rules that the form breaks."""
    shown, rules = case_type.visible(form), [x for x in case_type.definition.rules if x.warns]
    return [
        warning_at(case_type, name, "unusual", str(shown.get(name, ""))).model_copy(
            update={"says": rule.says}
        )
        for name, rule in violated_rules(rules, shown)
    ]


def flats_in_house(case_type: CaseType, form: Values) -> list[AnswerWarning]:
    """Question a detached house whose address has a flat. H0101 is also a whole house."""
    if case_type.answers(form).get("building_kind") != "house":
        return []
    flats = (parse_street(each.address).flat for each in case_type.properties(form))
    flat = next((each for each in flats if each not in ("", "H0101")), None)
    return [warning(case_type, "building_kind", "flat_in_house", flat)] if flat else []


def removes_old_meter(answers: Values) -> bool:
    """Return whether the answers, by role, report the old meter as taken out of use."""
    return answers.get("meter_work") != "move"


def returns_old_meter(answers: Values) -> bool:
    """Return whether they hand the old meter in, which may follow an earlier removal."""
    return answers.get("meter_work") == "hand_in"
