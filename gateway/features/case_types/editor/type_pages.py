"""The editor's pages for a whole case type: create or copy, describe, export, publish, discard."""

from __future__ import annotations

from typing import get_args

from fastapi import Request, Response

from gateway.features.case_types.editor import terms
from gateway.features.case_types.editor.controls import Controls
from gateway.features.case_types.editor.editing import Administrator, begin, editor_page
from gateway.features.case_types.editor.review import address
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.professions import profession_options
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.case_rules import ListCaseRules
from services.cases.contract.operations.type_drafts import (
    DiscardTypeDraft,
    ExportTypeDraft,
    GetSharedParts,
    GetTypeDraft,
    PublishTypeDraft,
    StartTypeDraft,
)
from services.cases.contract.types.enums import Topic
from services.identity.contract.operations.trades import ListTrades

router = operator_pages()


@router.get("/katalog/ny")
async def show_new_type(request: Request, caller: Administrator, fra: str = "") -> Response:
    """Ask for what a new case type needs; for a copy of the type `fra`, only for its title."""
    original = await caller.call(GetTypeDraft(code=fra[:100])) if fra else None
    trades = await caller.call(ListTrades(utility=caller.utility))
    return await page(
        request,
        caller,
        "operator/type_editor/new.html",
        original=original,
        professions=profession_options(trades.professions),
    )


@router.post("/katalog/ny")
@on_refusal(show_new_type)
async def start_type(request: Request, caller: Administrator, fra: str = "") -> Response:
    """Store the draft of a new or copied case type, and open it."""
    controls = Controls(await read_form(request))
    if fra:
        original = await caller.call(GetTypeDraft(code=fra[:100]))
        content = terms.copied_type(controls, original.content)
    else:
        trades = await caller.call(ListTrades(utility=caller.utility))
        content = terms.new_type(controls, await caller.call(GetSharedParts()), trades)
    draft = await submit(request, caller, StartTypeDraft, content=content)
    return redirect(address(draft.code))


@router.get("/katalog/{code}/rediger/om")
async def show_terms(request: Request, caller: Administrator, code: str) -> Response:
    """Show the form for a type's catalogue texts, deadlines and who may apply."""
    draft = await caller.call(GetTypeDraft(code=code))
    trades, content = await caller.call(ListTrades(utility=caller.utility)), draft.content
    return await editor_page(
        request,
        caller,
        draft,
        "operator/type_editor/terms.html",
        seen=terms.terms_of(content),
        topics=get_args(Topic),
        professions=profession_options(trades.professions, content["professions"]),
        qualifications={each.code: each.title for each in trades.qualifications},
        requirements=terms.requirements(content, trades),
        required=[terms.requirement_value(each) for each in content.get("qualifications", [])],
        bodies=terms.appeal_bodies(content, await caller.call(GetSharedParts())),
        optional_parts=[key for key in terms.OPTIONAL_PARTS if key in content],
    )


@router.post("/katalog/{code}/rediger/om")
@on_refusal(show_terms)
async def save_terms(request: Request, caller: Administrator, code: str) -> Response:
    """Save a type's catalogue texts, deadlines and who may apply."""
    editing = await begin(request, caller, code)
    editing.ensure_unchanged(terms.terms_of(editing.content))
    trades = await caller.call(ListTrades(utility=caller.utility))
    terms.apply(editing.content, editing.controls, await caller.call(GetSharedParts()), trades)
    return await editing.save(fokus="terms")


@router.get("/katalog/{code}/rediger/yaml")
async def export_draft(caller: Administrator, code: str) -> Response:
    """Download the draft as YAML, which the YAML page and the API can publish."""
    draft = await caller.call(ExportTypeDraft(code=code))
    headers = {"Content-Disposition": f'attachment; filename="{draft.code.lower()}.yaml"'}
    return Response(draft.source, media_type="application/yaml", headers=headers)


@router.get("/katalog/{code}/rediger/publiser")
async def show_review(request: Request, caller: Administrator, code: str) -> Response:
    """Show what publishing changes, whose drafts it affects and which translations are missing."""
    draft = await caller.call(GetTypeDraft(code=code))
    rules = (await caller.call(ListCaseRules())).items if draft.redefined else []
    template = "operator/type_editor/publish.html"
    return await editor_page(request, caller, draft, template, case_rules=rules)


@router.post("/katalog/{code}/rediger/publiser")
@on_refusal(show_review)
async def publish_draft(request: Request, caller: Administrator, code: str) -> Response:
    """Publish the draft that was reviewed, now or at a set time."""
    valid_from = (await read_form(request)).instant("valid_from")
    row = await submit(request, caller, PublishTypeDraft, code=code, valid_from=valid_from)
    return redirect(f"/katalog?publisert={row.code}")


@router.post("/katalog/{code}/rediger/forkast")
@on_refusal(show_review)
async def discard_draft(request: Request, caller: Administrator, code: str) -> Response:
    """Delete the draft, unless a colleague has changed it since the page was shown."""
    await submit(request, caller, DiscardTypeDraft, code=code)
    return redirect("/katalog")
