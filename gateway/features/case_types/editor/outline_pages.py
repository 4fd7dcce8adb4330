"""The editor's main page, on which steps and questions are reordered, removed and tried out."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

from fastapi import Request, Response

from gateway.features.case_types.editor import preview
from gateway.features.case_types.editor.blocks import origin_of
from gateway.features.case_types.editor.content import (
    Part,
    fields_of,
    find,
    has_location,
    shift,
    shift_field,
    step_of,
)
from gateway.features.case_types.editor.dependents import Consequence, Removed, release
from gateway.features.case_types.editor.editing import (
    DIRECTIONS,
    Administrator,
    begin,
    editor_page,
)
from gateway.features.case_types.editor.question import check_order
from gateway.platform.problem import problem_of
from gateway.platform.session import Caller
from gateway.ui.forms import on_refusal, read_form
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.type_drafts import (
    GetSharedParts,
    GetTypeDraft,
    TryTypeDraft,
)
from services.cases.contract.types.type_drafts import TypeDraft
from services.chassis.messages import InvalidRequest, Overtaken

router = operator_pages()


@router.get("/katalog/{code}/rediger")
async def show_outline(
    request: Request, caller: Administrator, code: str, fjern: str = ""
) -> Response:
    """List the steps and questions. `fjern` names one whose removal is to be confirmed.

    Parts are named `step.<key>` and `field.<name>`.
    """
    draft = await caller.call(GetTypeDraft(code=code))
    after = deepcopy(draft.content)
    consequences = _remove(after, fjern)
    blocked = not _is_removable(draft.content, after)
    return await _outline(
        request, caller, draft, removing=fjern, consequences=consequences, blocked=blocked
    )


@router.post("/katalog/{code}/rediger/flytt")
@on_refusal(show_outline)
async def move_part(request: Request, caller: Administrator, code: str) -> Response:
    """Move a step or question up or down, unless it would pass one that it depends on."""
    editing = await begin(request, caller, code)
    content, pressed = editing.content, editing.controls.form.text("go")
    direction, _, target = pressed.partition(":")
    step, field = _find(content, target)
    if step is None or direction not in DIRECTIONS:
        raise Overtaken
    if field:
        shift_field(content, step, field, DIRECTIONS[direction])
    else:
        shift(content["steps"], step, DIRECTIONS[direction])
    check_order(content, editing.controls, target)
    return await editing.save(fokus=pressed)


@router.post("/katalog/{code}/rediger/fjern")
@on_refusal(show_outline)
async def remove_part(
    request: Request, caller: Administrator, code: str, fjern: str = ""
) -> Response:
    """Remove a step or question, with the consequences that the administrator was shown."""
    editing = await begin(request, caller, code)
    step, field = _find(editing.content, fjern)
    if step is None or editing.controls.form.text("seen") != editing.draft.version:
        raise Overtaken
    _remove(editing.content, fjern)
    if not _is_removable(editing.draft.content, editing.content):
        editing.controls.refuse(fjern, "editor_location")
    return await editing.save(fokus=f"add:{step['key']}" if field else "add_step")


@router.post("/katalog/{code}/rediger/prov")
async def try_answers(request: Request, caller: Administrator, code: str) -> Response:
    """Check the answers in the preview as a submission would be checked; nothing is stored."""
    draft, form = await caller.call(GetTypeDraft(code=code)), await read_form(request)
    answers = preview.read_answers(draft.content, form)
    if form.text("go") != "check":
        shown = preview.preview_of(
            draft.content, preview.with_row_button(draft.content, form, answers)
        )
        return await _outline(request, caller, draft, preview=shown)
    found = await caller.call(TryTypeDraft(code=code, answers=answers))
    errors = [each for each in found.errors if each.field.partition(".")[0] in answers]
    trial = problem_of(InvalidRequest(errors=errors), caller.language, caller.trace)
    shown = preview.preview_of(draft.content, answers, trial)
    return await _outline(request, caller, draft, preview=shown, trial=trial)


async def _outline(request: Request, caller: Caller, draft: TypeDraft, **values: Any) -> Response:
    parts = await caller.call(GetSharedParts())
    origins = {field["name"]: origin_of(field, parts) for field in fields_of(draft.content)}
    values = {"origins": origins, "removing": "", **values}
    return await editor_page(request, caller, draft, "operator/type_editor/outline.html", **values)


def _find(content: Part, target: str) -> tuple[Part | None, Part | None]:
    """Return the step that a target names or is in, and its field if it names one."""
    kind, _, name = target.partition(".")
    if kind == "field":
        return step_of(content, name), find(fields_of(content), "name", name)
    return find(content["steps"], "key", name), None


def _remove(content: Part, target: str) -> list[Consequence]:
    step, field = _find(content, target)
    if step is None:
        return []
    names = {each["name"] for each in ([field] if field else step["fields"])}
    if field:
        step["fields"].remove(field)
    else:
        content["steps"].remove(step)
    return release(content, Removed(names))


def _is_removable(before: Part, after: Part) -> bool:
    return bool(after["steps"]) and (has_location(after) or not has_location(before))
