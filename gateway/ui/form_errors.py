"""Rewrites a case form's validation errors so that each says what to do in its kind of field."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from gateway.platform.problem import FieldProblem, Problem
from gateway.platform.texts import texts
from gateway.ui.property_points import NUMBERS
from services.cases.contract.types.catalogue import FieldView


def with_instructions(problem: Problem, fields: Mapping[str, FieldView]) -> Problem:
    """Return the problem with an instruction for each missing answer, and one error per property.

    `fields` is keyed by field name. Errors on other fields are unchanged.
    """
    missing = {error.field for error in problem.errors if error.code == "required"}
    errors = (_rewrite(error, fields, missing, problem) for error in problem.errors)
    return replace(problem, errors=list(dict.fromkeys(errors)))


def _rewrite(
    error: FieldProblem, fields: Mapping[str, FieldView], missing: set[str], problem: Problem
) -> FieldProblem:
    name, _, inner = error.field.partition(".")
    at, _, part = inner.partition(".")
    view = fields.get(name)
    if view is None or error.code not in ("required", "outside_area"):
        return error
    search = f"{name}.{at or 0}.address"
    if error.code == "outside_area":
        return replace(error, field=search)
    say = texts().bound(problem.language)
    if view.type != "properties":
        column = next((each for each in view.columns if each.name == part), view)
        return replace(error, message=say(f"instruction.{column.type}"))
    if not part:
        return FieldProblem(search, error.code, say("instruction.properties"))
    if {f"{name}.{at}.{number}" for number in NUMBERS} <= missing:
        return FieldProblem(search, error.code, say("address.choose"))
    return replace(error, message=say("instruction.number"))
