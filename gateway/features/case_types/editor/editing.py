"""What the editor's pages share: loading and saving the draft, and rendering with the preview."""

from __future__ import annotations

from copy import deepcopy
from dataclasses import dataclass
from functools import partial
from typing import Annotated, Any

from fastapi import Request, Response

from gateway.features.case_types.editor.content import Part
from gateway.features.case_types.editor.controls import Controls, number_text
from gateway.features.case_types.editor.preview import preview_of
from gateway.features.case_types.editor.review import Review, address, missing_languages
from gateway.platform.session import Caller, operator
from gateway.ui.forms import read_form, submit
from gateway.ui.page import page, redirect
from services.cases.contract.operations.type_drafts import GetTypeDraft, SaveTypeDraft
from services.cases.contract.types.type_drafts import TypeDraft
from services.chassis.messages import Overtaken, version_of

Administrator = Annotated[Caller, operator("administrator")]
DIRECTIONS = {"up": -1, "down": 1}


@dataclass(frozen=True)
class Editing:
    """One posted change to a draft. It is applied to `content`, a copy of the newest draft."""

    request: Request
    caller: Caller
    draft: TypeDraft
    content: Part
    controls: Controls

    def ensure_unchanged(self, part: Part) -> None:
        """Raise Overtaken if a colleague has changed this part since the form was rendered.

        Changes to other parts of the draft do not conflict.
        """
        if self.controls.form.text("seen") != version_of(part):
            raise Overtaken

    async def save(self, subpage: str = "", **query: str) -> Response:
        """Store the changed draft and redirect to an editor page. Raises InvalidRequest."""
        self.controls.ensure_valid()
        code, seen = self.draft.code, self.draft.version
        await submit(
            self.request, self.caller, SaveTypeDraft, code=code, content=self.content, seen=seen
        )
        return redirect(address(code, subpage, **query))


async def begin(request: Request, caller: Caller, code: str) -> Editing:
    """Load the draft to which a posted form applies."""
    draft = await caller.call(GetTypeDraft(code=code))
    controls = Controls(await read_form(request))
    return Editing(request, caller, draft, deepcopy(draft.content), controls)


async def editor_page(
    request: Request, caller: Caller, draft: TypeDraft, template: str, **values: Any
) -> Response:
    """Render an editor page. The query parameter `fokus` names the control that gets the focus."""
    common: dict[str, Any] = {
        "draft": draft,
        "content": draft.content,
        "review": Review(draft, caller.language),
        "to": partial(address, draft.code),
        "focus": request.query_params.get("fokus", ""),
        "version_of": version_of,
        "number_text": number_text,
        "missing_languages": missing_languages,
        "preview": preview_of(draft.content, {}),
        "open_step": "",
        "trial": None,
        "lookup": None,
    }
    return await page(request, caller, template, **{**common, **values})
