"""Handles a firm's full or partial reply to a deficiency letter (mangelbrev)."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from fastapi import Request, Response

from gateway.features.cases.contractor.case import case_page
from gateway.features.cases.corrections import OTHER, Corrections
from gateway.features.drafts.row_buttons import complete_properties, press_row_button
from gateway.platform.problem import Problem
from gateway.platform.session import Caller, Contractor
from gateway.ui.case_type import type_of
from gateway.ui.forms import (
    FAILURES,
    PostedForm,
    problem_for,
    read_form,
    with_idempotency_key,
)
from gateway.ui.page import redirect
from gateway.ui.routes import contractor_pages
from gateway.ui.uploads import upload_files
from services.cases.contract.errors import EmptyAnswer
from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import ItemView
from services.chassis.messages import FieldError

router = contractor_pages()


@router.post("/saker/{case_id}/svar")
async def answer_items(request: Request, caller: Contractor, case_id: str) -> Response:
    """Submit answers to deficiency items. Empty items stay open, and the case waits for them."""
    form = await read_form(request)
    caller = with_idempotency_key(caller, form)
    case = await caller.call(GetCase(case_id=case_id))
    corrections = Corrections(case, await type_of(caller, case))
    corrections.read(form)
    fields, values = corrections.fields, corrections.edited
    more: dict[str, Any]
    if form.text("go") == "other":
        corrections.add_other(form.text("other_field"))
        return await case_page(request, caller, case_id, typed=form.typed(), **_shown(corrections))
    if pressed := await press_row_button(request, caller, form, fields.values()):
        values[pressed.name] = pressed.rows
        more = {"typed": form.typed(), "lookup": pressed.lookup, **_shown(corrections)}
        return await case_page(request, caller, case_id, **more)
    lookup = await complete_properties(request, caller, form, fields.values(), values)
    answers: list[dict[str, Any]] = []
    try:
        for item in _items(case):
            value = values.get(f"answers.{item.item_id}.value")
            if answer := await _answer(request, caller, form, item, value):
                answers.append(answer)
        corrections.check()
        if not answers:
            raise EmptyAnswer(errors=_first_open(case))
        reply = {"case_id": case_id, "answers": answers, "values": corrections.other_values}
        supplement = form.request(SupplementCase, reply)
        await caller.call_with_retry(supplement, "DocumentNotReady")
    except FAILURES as failure:
        problem = _by_added_field(_by_item(problem_for(caller, failure), answers), corrections)
        more = {"lookup": lookup, **_shown(corrections, problem)}
        return await _show_again(request, caller, case_id, problem=problem, form=form, more=more)
    return redirect(f"/saker/{case_id}#status")


def _shown(corrections: Corrections, problem: Problem | None = None) -> dict[str, Any]:
    return {"corrections": corrections.show(problem), "other_fields": corrections.choices}


def _by_added_field(problem: Problem, corrections: Corrections) -> Problem:
    """Point errors in other changes at their fields, and add those that have become required."""
    errors = list(problem.errors)
    for at, error in enumerate(errors):
        if error.field.startswith("values."):
            name, dot, part = error.field.removeprefix("values.").partition(".")
            corrections.add_other(name)
            errors[at] = replace(error, field=f"answers.{OTHER}{name}.value{dot}{part}")
    return replace(problem, errors=errors)


def _items(case: CaseView) -> list[ItemView]:
    """Return the items of all letters, as the page may have shown some that are now closed."""
    return [item for letter in case.deficiencies for item in letter.items]


def _first_open(case: CaseView) -> list[FieldError]:
    """Return a "required" error on the first open item, for a reply with no answers."""
    open_items = [item for item in _items(case) if item.state == "open"]
    return [
        FieldError(field=f"answers.{item.item_id}.text", code="required") for item in open_items[:1]
    ]


def _by_item(problem: Problem, answers: list[dict[str, Any]]) -> Problem:
    """Rewrite error paths from the contract's list positions to the form's item ids."""
    errors = []
    for error in problem.errors:
        start, _, rest = error.field.partition(".")
        at, _, part = rest.partition(".")
        known = start == "answers" and at.isdigit() and int(at) < len(answers)
        named = f"answers.{answers[int(at)]['item_id']}.{part}" if known else error.field
        errors.append(replace(error, field=named))
    return replace(problem, errors=errors)


async def _show_again(
    request: Request,
    caller: Caller,
    case_id: str,
    *,
    problem: Problem,
    form: PostedForm,
    more: dict[str, Any],
) -> Response:
    """Render the current case page with the rejected reply's input.

    If the letter no longer needs answers, the typed text moves to the supplement form.
    """
    case = await caller.call(GetCase(case_id=case_id))
    shown: dict[str, Any] = {"problem": problem, "typed": form.typed(), **more}
    if case.status != "information_requested":
        written = (form.text(f"answers.{item.item_id}.text") for item in _items(case))
        shown = {
            "problem": replace(problem, errors=[]),
            "typed": {"text": "\n\n".join(words for words in written if words)},
            "tried": "ettersend",
            "moved": [item.item_id for item in _items(case)],
        }
    return await case_page(request, caller, case_id, **shown)


async def _answer(
    request: Request, caller: Caller, form: PostedForm, item: ItemView, value: Any
) -> dict[str, Any] | None:
    name = f"answers.{item.item_id}"
    own = replace(caller, key=f"{caller.key}.{item.number}")
    files = form.files(f"{name}.files")
    documents = form.all(f"{name}.documents") + await upload_files(
        request,
        own,
        files,
        case_id=request.path_params["case_id"],
        answers=item.item_id,
        field=f"{name}.documents",
    )
    text = form.text(f"{name}.text")
    if not text and not documents and value is None:
        return None
    return {
        "item_id": item.item_id,
        "text": text,
        "document_ids": documents,
        "value": value,
        "again": form.text(f"{name}.again") == "yes",
    }
