"""The editor's pages for one step, one question, and adding shared blocks."""

from __future__ import annotations

from copy import deepcopy

from fastapi import Request, Response

from gateway.features.case_types.editor import blocks
from gateway.features.case_types.editor.content import (
    Part,
    fields_of,
    find,
    has_location,
    name_for,
    put,
    shift,
)
from gateway.features.case_types.editor.dependents import release
from gateway.features.case_types.editor.editing import (
    DIRECTIONS,
    Administrator,
    Editing,
    begin,
    editor_page,
)
from gateway.features.case_types.editor.question import (
    Question,
    apply,
    check_order,
    locate,
    new_question,
)
from gateway.features.case_types.editor.review import address
from gateway.platform.session import Caller
from gateway.ui.forms import on_refusal, refused_form
from gateway.ui.page import redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.operations.type_drafts import GetSharedParts, GetTypeDraft
from services.cases.contract.types.catalogue import CaseTypeSummary
from services.chassis.messages import Overtaken

router = operator_pages()


@router.get("/katalog/{code}/rediger/steg")
async def show_step(request: Request, caller: Administrator, code: str, steg: str = "") -> Response:
    """Show the form for a step's title and introduction, or for a new step."""
    draft = await caller.call(GetTypeDraft(code=code))
    step = find(draft.content["steps"], "key", steg) or {"key": ""}
    return await editor_page(
        request,
        caller,
        draft,
        "operator/type_editor/step.html",
        step=_heading(step),
        open_step=steg,
    )


@router.post("/katalog/{code}/rediger/steg")
@on_refusal(show_step)
async def save_step(request: Request, caller: Administrator, code: str, steg: str = "") -> Response:
    editing = await begin(request, caller, code)
    steps, controls = editing.content["steps"], editing.controls
    step = find(steps, "key", steg) or {"key": "", "fields": []}
    editing.ensure_unchanged(_heading(step))
    step["title"] = controls.texts("s.title")
    put(step, "intro", controls.texts("s.intro", required=False, long=True))
    controls.ensure_valid()
    if step["key"]:
        return await editing.save(fokus=f"step.{steg}")
    step["key"] = name_for(step["title"]["nb"], [each["key"] for each in steps])
    steps.append(step)
    return await editing.save(fokus=f"add:{step['key']}")


def _heading(step: Part) -> Part:
    return {key: part for key, part in step.items() if key != "fields"}


@router.get("/katalog/{code}/rediger/sporsmal")
async def show_question(request: Request, caller: Administrator, code: str) -> Response:
    """Show the form for a question (`felt`), its column (`kolonne`) or a new one in `steg`.

    `type` presets a new question's type. `fjern` names a choice or column whose removal is to be
    confirmed.
    """
    draft, query = await caller.call(GetTypeDraft(code=code)), request.query_params
    question = _question(request, draft.content)
    if question is None:
        if refused_form(request) is None:
            return redirect(address(code))
        # A colleague removed it: offer to save the input as a new question.
        question = new_question(draft.content, draft.content["steps"][-1])
    parts, field = await caller.call(GetSharedParts()), question.field
    origin = None if question.table else blocks.origin_of(field, parts)
    removing = query.get("fjern", "")
    others = await _other_types(caller, code) if field["type"] == "choice" else []
    return await editor_page(
        request,
        caller,
        draft,
        "operator/type_editor/question.html",
        other_types=others,
        question=question,
        kind=field["type"] if field["name"] else query.get("type", field["type"]),
        place=_place(question),
        shared=parts,
        block=origin[0] if origin else "",
        reworded=bool(origin and blocks.is_reworded(field, origin[1])),
        removing=removing,
        consequences=removing and release(deepcopy(draft.content), question.removal_of(removing)),
        open_step=question.step["key"],
    )


@router.post("/katalog/{code}/rediger/sporsmal")
@on_refusal(show_question)
async def save_question(request: Request, caller: Administrator, code: str) -> Response:
    """Save a question, then carry out the pressed button, such as moving one of its choices."""
    editing = await begin(request, caller, code)
    question = _question(request, editing.content)
    if question is None:
        raise Overtaken
    editing.ensure_unchanged(question.field)
    parts = await caller.call(GetSharedParts())
    apply(question, editing.controls, parts, editing.draft.used_paths)
    action, _, name = editing.controls.form.text("go").partition(":")
    items, identity = question.items
    if item := find(items, identity, name):
        return await _change_item(editing, question, item, action)
    if action == "restore" and (origin := blocks.origin_of(question.field, parts)):
        blocks.restore_wording(question.field, origin[1])
    if action in ("stay", "restore"):
        return await editing.save("/sporsmal", **_place(question), fokus="stay")
    if question.table:
        table, column = question.table["name"], question.field["name"]
        return await editing.save("/sporsmal", felt=table, fokus=f"open:{column}")
    return await editing.save(fokus=f"field.{question.path}")


async def _change_item(editing: Editing, question: Question, item: Part, action: str) -> Response:
    """Move, open or remove a choice or column. A removal with consequences needs confirmation."""
    (items, identity), place = question.items, _place(question)
    name = item[identity]
    if action in DIRECTIONS:
        shift(items, item, DIRECTIONS[action])
        return await editing.save("/sporsmal", **place, fokus=f"{action}:{name}")
    if action == "open":
        return await editing.save("/sporsmal", felt=question.path, kolonne=name)
    removed = question.removal_of(name)
    if action != "confirm" and release(deepcopy(editing.content), removed):
        return await editing.save("/sporsmal", **place, fjern=name)
    items.remove(item)
    if not items:
        editing.controls.refuse(f"q.item.{name}.nb", "editor_last_item")
    release(editing.content, removed)
    return await editing.save("/sporsmal", **place, fokus="items")


def _question(request: Request, content: Part) -> Question | None:
    name, column, step = (request.query_params.get(key, "") for key in ("felt", "kolonne", "steg"))
    return locate(content, name, column, step)


def _place(question: Question) -> dict[str, str]:
    """Return the query parameters of a question's page."""
    if question.table:
        return {"felt": question.table["name"], "kolonne": question.field["name"]}
    return {"felt": question.path} if question.path else {"steg": question.step["key"]}


@router.get("/katalog/{code}/rediger/fellesdeler")
async def show_blocks(
    request: Request, caller: Administrator, code: str, steg: str = ""
) -> Response:
    """List the shared blocks, with the questions that the form does not have yet."""
    draft = await caller.call(GetTypeDraft(code=code))
    steps = draft.content["steps"]
    step = find(steps, "key", steg) or steps[-1]
    return await editor_page(
        request,
        caller,
        draft,
        "operator/type_editor/blocks.html",
        step=step,
        shared=await caller.call(GetSharedParts()),
        present={field["name"] for field in fields_of(draft.content)},
        open_step=step["key"],
    )


@router.post("/katalog/{code}/rediger/fellesdeler")
@on_refusal(show_blocks)
async def add_block(request: Request, caller: Administrator, code: str, steg: str = "") -> Response:
    """Append the ticked questions of a shared block to a step."""
    editing = await begin(request, caller, code)
    content, controls = editing.content, editing.controls
    offered = {block.name: block for block in (await caller.call(GetSharedParts())).blocks}
    step, block = find(content["steps"], "key", steg), offered.get(controls.form.text("block"))
    if step is None or block is None:
        raise Overtaken
    control = f"b.{block.name}"
    added = blocks.add_block(content, step, block, controls.form.all(control))
    if not added:
        controls.refuse(control, "editor_no_question")
    if has_location(editing.draft.content) and not has_location(content):
        controls.refuse(control, "editor_location")
    check_order(content, controls, control)
    controls.ensure_valid()
    return await editing.save(fokus=f"field.{added[0]['name']}")


async def _other_types(caller: Caller, code: str) -> list[CaseTypeSummary]:
    found = await caller.call(ListCaseTypes(utility=caller.utility, not_offered=True))
    return [each for each in found.items if each.code != code]
