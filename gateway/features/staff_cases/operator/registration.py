"""Operator portal pages that register an application, and correct the registration."""

from __future__ import annotations

import hashlib
import json
from dataclasses import replace
from typing import Annotated

from fastapi import Request, Response

from gateway.features.documents.operator.documents import new_document_page
from gateway.features.staff_cases.typed_case import (
    TypedCase,
    questions_of,
    read_typed_case,
    subject_of,
)
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.platform.texts import texts
from gateway.ui.case_type import type_of
from gateway.ui.forms import (
    FAILURES,
    on_refusal,
    problem_for,
    read_form,
    refused_form,
    submit,
    validate,
    with_idempotency_key,
)
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from gateway.ui.uploads import upload_file
from services.cases.contract.operations.catalogue import GetCaseType, ListCaseTypes
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.operations.staff_cases import (
    CorrectRegistration,
    RegisterCase,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import FieldView
from services.chassis import clock
from services.documents.contract.operations.posting import ListLettersToPost
from services.documents.contract.types import Entry

router = operator_pages()

Handler = Annotated[Caller, access_to(RegisterCase)]


@router.get("/ny-sak")
async def show_types_to_register(request: Request, caller: Handler) -> Response:
    types = await caller.call(ListCaseTypes(utility=caller.utility))
    return await page(request, caller, "operator/register_types.html", types=types.items)


@router.get("/ny-sak/{code}")
async def show_registration(request: Request, caller: Handler, code: str) -> Response:
    """Show the form. The query's `sak` is the number of the case that the new one concerns."""
    case_type = await caller.call(GetCaseType(utility=caller.utility, code=code, not_offered=True))
    form, views = await read_form(request), [*subject_of(case_type), *questions_of(case_type)]
    typed = await read_typed_case(request, caller, views)
    if number := request.query_params.get("sak"):
        typed.values.update({view.name: number for view in views if view.type == "case"})
    return await page(
        request,
        caller,
        "operator/register_case.html",
        **typed.shown(request),
        typed=form.typed() or None,
        type=case_type,
        had_scan=bool(form.files("scan")),
        today=clock.today(),
    )


@router.post("/ny-sak/{code}")
@on_refusal(show_registration)
async def register_application(request: Request, caller: Handler, code: str) -> Response:
    case_type = await caller.call(GetCaseType(utility=caller.utility, code=code, not_offered=True))
    form, views = await read_form(request), [*subject_of(case_type), *questions_of(case_type)]
    typed = await read_typed_case(request, caller, views)
    if typed.is_editing:
        return await show_registration(request, caller, code)
    case = await submit(
        request,
        caller,
        RegisterCase,
        type=code,
        values=typed.values,
        **form.texts("name", "postal_address", "channel", "received_on"),
    )
    return await _attach_scans(request, caller, case)


async def _attach_scans(request: Request, caller: Caller, case: CaseView) -> Response:
    """Add the scans to the new case. For a refused one, show the form that adds a document."""
    form = await read_form(request)
    caller = with_idempotency_key(caller, form)
    title = texts().text("register_case.scan_title", "nb", type=case.type_title["nb"])[:200]
    entry = validate(
        Entry, {"journal_type": "I", "title": title, "dated_on": form.text("received_on")}
    )
    problem = None
    for at, file in enumerate(form.files("scan")):
        own = replace(caller, key=f"{caller.key}.{at}")
        try:
            await upload_file(request, own, file, case_id=case.case_id, entry=entry)
        except FAILURES as failure:
            said = texts().text(
                "register_case.scan_refused",
                caller.language,
                file=file.filename,
                number=case.number,
            )
            refused = problem_for(caller, failure)
            problem = replace(refused, title=f"{said} {refused.title}")
    if problem is None:
        return redirect(f"/saker/{case.case_id}")
    typed = {f"entry.{name}": str(value) for name, value in entry if value}
    return await new_document_page(request, caller, case.case_id, problem=problem, typed=typed)


@router.get("/saker/{case_id}/rett-opplysninger")
async def show_correction(request: Request, caller: Handler, case_id: str) -> Response:
    """Show the person's details and, until the case is decided, its answers.

    After an edit conflict, each answer that a colleague has changed shows the stored value.
    """
    case, form = await caller.call(GetCase(case_id=case_id)), await read_form(request)
    views = await _correctable(caller, case)
    typed = (
        await read_typed_case(request, caller, views)
        if form.data
        else TypedCase(views, case.values)
    )
    shown = [f"{x.name}:{_digest(case.values.get(x.name))}" for x in views]
    refused, replaced = refused_form(request), []
    if refused and refused.problem.code == "Outdated":
        replaced = [x for x, now in zip(views, shown, strict=True) if now not in form.all("shown")]
        typed.values.update({x.name: case.values.get(x.name) for x in replaced})
    elif form.data:  # a conflict has yet to be reported
        shown = form.all("shown")
    values = {**typed.shown(request), "typed": form.typed() or None, "case": case}
    values |= {"digests": shown, "replaced": replaced}
    return await page(request, caller, "operator/correct_registration.html", **values)


@router.post("/saker/{case_id}/rett-opplysninger")
@on_refusal(show_correction)
async def correct_details(request: Request, caller: Handler, case_id: str) -> Response:
    case, form = await caller.call(GetCase(case_id=case_id)), await read_form(request)
    typed = await read_typed_case(request, caller, await _correctable(caller, case))
    if typed.is_editing:
        return await show_correction(request, caller, case_id)
    await submit(
        request,
        caller,
        CorrectRegistration,
        case_id=case_id,
        values=typed.values,
        **form.texts("name", "postal_address", "reason"),
    )
    sent = await caller.call(ListLettersToPost(posting="sent", case_id=case_id))
    if any(each.posted_to for each in sent.items):  # staff must consider sending them again
        return redirect(f"/brev-til-post?vis=sent&velg={case_id}")
    return redirect(f"/saker/{case_id}")


def _digest(answer: object) -> str:
    return hashlib.sha256(json.dumps(answer, sort_keys=True).encode()).hexdigest()[:12]


async def _correctable(caller: Caller, case: CaseView) -> list[FieldView]:
    """Return the fields that can still be corrected. Raises PageNotFound for a firm's case."""
    if not case.applicant.is_person:
        raise PageNotFound
    case_type = await type_of(caller, case)
    is_undecided = any(action.name == "cancel_registration" for action in case.actions)
    return [*subject_of(case_type), *questions_of(case_type)] if is_undecided else []
