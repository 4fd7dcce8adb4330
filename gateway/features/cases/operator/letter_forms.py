"""The forms that write letters on the staff case page: their standard texts, rows and files."""

from __future__ import annotations

from typing import Any

from fastapi import Request

from gateway.features.cases.case_forms import FORMS, MAX_ROWS, edited_rows, row_of
from gateway.platform.session import Caller
from gateway.ui.forms import read_form, refused_form, with_idempotency_key
from gateway.ui.uploads import upload_files
from services.cases.contract.operations.deficiencies import PrepareLetter
from services.cases.contract.types.pages import StaffCasePageContent
from services.cases.contract.types.standard_texts import CaseTexts

DEFICIENCY_FORMS = ("mangelbrev", "tillegg")


async def letter_form_values(request: Request, content: StaffCasePageContent) -> dict[str, Any]:
    """Return the template values of the letter forms.

    The rows are those of the posted form or else of the saved draft, both after a conflict, and one
    for each `mangel` parameter, which names an answer that the user pressed without JavaScript.
    """
    case, texts = content.case, content.texts or CaseTexts()
    requested = request.query_params.getlist("mangel")
    pressed = [name for name in texts.answer_items if name in requested]
    posted = edited_rows(await read_form(request))
    saved = [row_of(item) for item in (case.prepared.missing if case.prepared else ())]
    refused, typed = refused_form(request), {row["text"] for row in posted}
    is_outdated = refused is not None and refused.problem.code == "Outdated"
    rows = posted + [
        row for row in saved if not posted or (is_outdated and row["text"] not in typed)
    ]
    rows += [row_of(texts.answer_items[name]) for name in pressed]
    return {
        "standard": texts,
        "pressed": pressed,
        "rows": rows[:MAX_ROWS] or [{}],
        "writing": bool(posted or pressed),
    }


async def store_enclosures(request: Request, caller: Caller, case_id: str) -> list[str]:
    """Upload the files posted with a deficiency form, and return the ids of all its files.

    Until the letter is sent, they are private to their author and stay attached to the form.
    """
    form = await read_form(request)
    return form.all("document_ids") + await upload_files(
        request,
        with_idempotency_key(caller, form),
        form.files("letter_files"),
        case_id=case_id,
        answers="letter",
        field="document_ids",
    )


async def submit_deficiencies(request: Request, caller: Caller, case_id: str, move: str) -> None:
    """Send a deficiency letter or an addition to it, or save the draft."""
    form = await read_form(request)
    operation, read = FORMS[move]
    values = {**read(form), "case_id": case_id}
    values["document_ids"] = await store_enclosures(request, caller, case_id)
    if form.text("go") == "prepare":
        operation = PrepareLetter
        del values["document_ids"]
    caller = with_idempotency_key(caller, form)
    await caller.call_with_retry(form.request(operation, values), "DocumentNotReady")
