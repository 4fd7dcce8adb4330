"""Rules from warnings.yaml for answers that are valid but probably mistakes."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from functools import lru_cache

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import HERE, read_mapping
from services.cases.catalogue.form_check import Values
from services.cases.contract.types.drafts import CaseRef
from services.cases.contract.types.forms import AnswerWarning, WarningCode
from services.chassis.norway.places import parse_street

OLD_METER, NEW_METER = "old_meter_number", "new_meter_number"
"""The fields that hold meter numbers in any case type. Each has an index on the `case` table."""


@dataclass(frozen=True)
class WarningRules:
    """The content of warnings.yaml."""

    planned_dates: list[str]
    old_meter_not_removed: dict[str, list[str]]
    old_meter_returned: dict[str, list[str]]


@lru_cache(maxsize=1)
def warning_rules() -> WarningRules:
    """Load warnings.yaml (cached). Raises CatalogueInvalid if it is not valid YAML."""
    return WarningRules(**read_mapping(HERE / "warnings.yaml"))


def warning(
    case_type: CaseType, field: str, code: WarningCode, value: str, case: CaseRef | None = None
) -> AnswerWarning:
    """Build a warning. Its key includes the value, so a changed answer is questioned again."""
    step, key = case_type.definition.step_of(field), f"{field}:{code}:{value[:200]}"
    return AnswerWarning(field=field, code=code, step=step, value=value, key=key, case=case)


def passed_dates(case_type: CaseType, form: Values, today: date) -> list[AnswerWarning]:
    """Return a warning for each planned date before `today`."""
    return [
        warning(case_type, name, "planned_date_passed", value)
        for name, value in case_type.visible(form).items()
        if name in warning_rules().planned_dates
        and case_type.fields[name].type == "date"
        and value < today.isoformat()
    ]


def flats_in_house(case_type: CaseType, form: Values) -> list[AnswerWarning]:
    """Question a detached house whose address has a flat. H0101 is also a whole house."""
    if case_type.visible(form).get("building_kind") != "house":
        return []
    flats = (parse_street(each.address).flat for each in case_type.properties(form))
    flat = next((each for each in flats if each not in ("", "H0101")), None)
    return [warning(case_type, "building_kind", "flat_in_house", flat)] if flat else []


def removes_old_meter(shown: Values) -> bool:
    """Return whether the form reports its old meter as taken out of use."""
    return not _has_any(shown, warning_rules().old_meter_not_removed)


def returns_old_meter(shown: Values) -> bool:
    """Return whether the form hands its old meter in, which may follow an earlier removal."""
    return _has_any(shown, warning_rules().old_meter_returned)


def _has_any(shown: Values, answers: dict[str, list[str]]) -> bool:
    return any(shown.get(name) in values for name, values in answers.items())
