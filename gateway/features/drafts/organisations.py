"""Organisation numbers in a form step, from which the page fetches the organisation's name."""

from __future__ import annotations

from itertools import pairwise

from gateway.ui.form_fields import ShownField
from services.cases.contract.types.catalogue import StepView


def asks_for_orgnr(step: StepView) -> bool:
    """Return whether a field or column of the step is an organisation number."""
    return any(each.type == "orgnr" for view in step.fields for each in (view, *view.columns))


def numbers_first(fields: list[ShownField]) -> list[ShownField]:
    """Move each `x_orgnr` in front of the `x_name` that it follows, which it will fill in."""
    ordered = list(fields)
    for at, (name, number) in enumerate(pairwise(fields)):
        owner = number.view.name.removesuffix("_orgnr")
        if number.view.type == "orgnr" and name.view.name == f"{owner}_name":
            ordered[at : at + 2] = number, name
    return ordered
