"""The page for resolving edit conflicts in a draft, field by field."""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from fastapi import Request, Response

from gateway.features.cases.case_page_data import documents_by_id
from gateway.features.drafts.step_page import DraftStep
from gateway.platform.session import Caller
from gateway.ui.case_type import fields_of
from gateway.ui.form_answers import Answered, AnsweredStep, answers_by_step, as_plain_text
from gateway.ui.forms import PostedForm
from gateway.ui.page import page
from services.cases.contract.types.drafts import FieldConflict
from services.documents.contract.types import DocumentView

SETTLE = "settle"
CONFLICT = 409


@dataclass(frozen=True)
class Choice:
    """A conflicting field with the user's and the other editor's answers, formatted for display."""

    field: str
    mine: AnsweredStep
    theirs: AnsweredStep
    conflict: FieldConflict

    @property
    def kept(self) -> str:
        """The user's answer as JSON, carried in the form until the conflict is resolved."""
        return json.dumps(self.conflict.mine, ensure_ascii=False)


async def conflict_page(
    request: Request, caller: Caller, here: DraftStep, conflicts: Iterable[FieldConflict]
) -> Response:
    """Render the conflicting answers side by side, preserving the user's input."""
    documents = await documents_by_id(caller, here.case.case_id)
    return await page(
        request,
        caller,
        "contractor/conflicts.html",
        status=CONFLICT,
        case=here.case,
        type=here.type,
        step=here.step,
        choices=[_choice(here, conflict, documents) for conflict in conflicts],
    )


def chosen_answers(form: PostedForm) -> dict[str, Any]:
    """Return the fields for which the user chose their own answer over the saved one."""
    names = [name.removeprefix("keep.") for name in form.names() if name.startswith("keep.")]
    mine = [name for name in names if form.text(f"keep.{name}") == "mine"]
    return {name: _read(form.text(f"mine.{name}")) for name in mine}


def _read(text: str) -> Any:
    try:
        return json.loads(text)
    except ValueError:
        return text


def _choice(here: DraftStep, conflict: FieldConflict, documents: dict[str, DocumentView]) -> Choice:
    def shown(value: Any) -> AnsweredStep:
        if conflict.unfinished:
            label = fields_of(here.type)[conflict.field].label
            answer = Answered(conflict.field, label, "text", as_plain_text(value))
            return AnsweredStep(here.step.key, here.step.title, [answer])
        steps = answers_by_step(here.type, {conflict.field: value}, documents)
        return next((step for step in steps if step.answers), steps[0])

    return Choice(conflict.field, shown(conflict.mine), shown(conflict.theirs), conflict)
