"""The editor's pages for rules, the one-page form and what follows an approval."""

from __future__ import annotations

from typing import get_args

from fastapi import Request, Response

from gateway.features.case_types.editor.content import Part
from gateway.features.case_types.editor.editing import Administrator, begin, editor_page
from gateway.features.case_types.editor.review import Review, address
from gateway.features.case_types.editor.sections import SINGLE, Section, SectionName
from gateway.platform.session import Caller
from gateway.ui.forms import on_refusal
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.type_drafts import GetSharedParts, GetTypeDraft
from services.cases.contract.types.type_drafts import TypeDraft
from services.chassis.messages import Overtaken

router = operator_pages()


@router.get("/katalog/{code}/rediger/innstillinger")
async def show_sections(request: Request, caller: Administrator, code: str) -> Response:
    """List the entries of every section."""
    draft = await caller.call(GetTypeDraft(code=code))
    sections = await _sections(caller, draft, draft.content)
    template = "operator/type_editor/sections.html"
    return await editor_page(request, caller, draft, template, sections=sections.values())


@router.get("/katalog/{code}/rediger/innstilling")
async def show_entry(request: Request, caller: Administrator, code: str) -> Response:
    """Show the form for entry `nr` of the section `avsnitt`, or for a new one like `mal`."""
    draft = await caller.call(GetTypeDraft(code=code))
    found = _entry(request, await _sections(caller, draft, draft.content))
    if found is None:
        return await show_sections(request, caller, code)
    place = {key: request.query_params.get(key, "") for key in ("avsnitt", "nr", "mal")}
    values = {
        "section": found[0],
        "entry": found[1],
        "action": address(code, "/innstilling", **place),
    }
    return await editor_page(request, caller, draft, "operator/type_editor/entry.html", **values)


@router.post("/katalog/{code}/rediger/innstilling")
@on_refusal(show_entry)
async def save_entry(request: Request, caller: Administrator, code: str) -> Response:
    editing = await begin(request, caller, code)
    found = _entry(request, await _sections(caller, editing.draft, editing.content))
    if found is None:
        raise Overtaken
    section, entry = found
    editing.ensure_unchanged(entry)
    pressed = editing.controls.form.text("go")
    if pressed == "remove" and entry in section.entries:
        section.remove(entry)
    else:
        section.apply(entry, editing.controls)
    if pressed == "stay":
        position = str(section.entries.index(entry))
        return await editing.save("/innstilling", avsnitt=section.name, nr=position)
    return await editing.save("/innstillinger", fokus=section.name)


async def _sections(caller: Caller, draft: TypeDraft, content: Part) -> dict[str, Section]:
    review, shared = Review(draft, caller.language), await caller.call(GetSharedParts())
    return {name: Section(name, content, review, shared) for name in get_args(SectionName)}


def _entry(request: Request, sections: dict[str, Section]) -> tuple[Section, Part] | None:
    """Return the entry or template that the query names; None if a colleague has removed it."""
    query = request.query_params
    section = sections.get(query.get("avsnitt", ""))
    if section is None:
        return None
    stored = {str(at): each for at, each in enumerate(section.entries)}
    if section.name in SINGLE:
        return section, stored.get("0", {})
    entry = (
        stored.get(query["nr"]) if "nr" in query else section.templates.get(query.get("mal", ""))
    )
    return None if entry is None else (section, entry)
