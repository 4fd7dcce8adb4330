"""Handles files posted with a form step by browsers without JavaScript."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from fastapi import Request

from gateway.features.drafts.step_page import DraftStep
from gateway.platform.problem import FieldProblem, Problem
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from gateway.ui.forms import PostedForm, problem_for
from gateway.ui.uploads import upload_file

Values = dict[str, Any]


async def take_files(
    request: Request, caller: Caller, here: DraftStep, form: PostedForm, values: Values
) -> Problem | None:
    """Upload the step's files and add their ids to `values`.

    A refused file does not stop the others. The returned problem names each one that was left out.
    """
    problem, errors = None, []
    for view in here.step.fields:
        for at, file in enumerate(form.files(f"{view.name}.files")):
            own = replace(caller, key=f"{caller.key}.{view.name}.{at}"[:100])
            try:
                taken = await upload_file(
                    request, own, file, case_id=here.case.case_id, kind=view.kind
                )
            except RemoteRefusal as refusal:
                problem = problem_for(caller, refusal)
                named = texts().text("field.not_taken", caller.language, filename=file.filename)
                text = f"{named} {problem.title} {problem.detail}".strip()
                errors.append(FieldProblem(view.name, problem.code, text))
            else:
                values[view.name] = [*values[view.name], taken.document_id]
    return replace(problem, errors=errors) if problem else None


def drop_file(values: Values, wanted: str) -> None:
    """Remove a file from `values` if the button value is `drop:field:document`."""
    move, _, rest = wanted.partition(":")
    name, _, document_id = rest.partition(":")
    if move == "drop" and isinstance(values.get(name), list):
        values[name] = [each for each in values[name] if each != document_id]
