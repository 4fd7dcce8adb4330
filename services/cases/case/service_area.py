"""The check that a case's properties are in the area that the utility serves."""

from __future__ import annotations

from services.cases.case.visible import VisibleCase
from services.cases.contract.types.forms import FieldProblem
from services.cases.store import zones


def find_outside(case: VisibleCase) -> list[FieldProblem]:
    """Return a problem for each of the case's properties that the utility does not serve."""
    name, places = case.type.property_field, case.type.properties(case.row.form)
    outside = zones.list_unserved(case.work.session, case.row.utility, places)
    return [
        FieldProblem(
            field=f"{name}.{at}.kommunenr",
            code="outside_area",
            step=case.type.definition.step_of(name),
            facts={"kommunenr": place.kommunenr},
        )
        for at, place in enumerate(places)
        if place in outside
    ]
