"""The preview beside the editor: the draft's form with the fields that a firm would see."""

from __future__ import annotations

from typing import Any

from gateway.features.case_types.editor.content import Part
from gateway.platform.problem import Problem
from gateway.ui.form_fields import ShownField, Values, group_rows, read_field, show_field
from gateway.ui.forms import PostedForm
from services.cases.contract.types.catalogue import FieldView, StepView

Preview = list[tuple[StepView, list[ShownField]]]


def steps_of(content: Part) -> list[StepView]:
    """Return a draft's steps. An answer from the map is chosen by hand, to try both outcomes."""
    return [
        StepView.model_validate({**step, "fields": [{**f, "touches": ""} for f in step["fields"]]})
        for step in content["steps"]
    ]


def answerable(content: Part) -> list[FieldView]:
    """Return the fields that the preview checks: all but attachments, which it does not upload."""
    fields = (field for step in steps_of(content) for field in step.fields)
    return [field for field in fields if field.type != "attachment"]


def read_answers(content: Part, form: PostedForm) -> Values:
    return {field.name: read_field(form, field) for field in answerable(content)}


def with_row_button(content: Part, form: PostedForm, answers: Values) -> Values:
    """Return the answers after a button that adds or removes a row, for use without JavaScript."""
    for field in answerable(content):
        if field.type in ("rows", "properties"):
            rows, pressed = group_rows(form, field), form.text("go")
            if pressed == f"add:{field.name}":
                return {**answers, field.name: [*rows, {}]}
            left = [row for at, row in enumerate(rows) if pressed != f"remove:{field.name}:{at}"]
            if len(left) < len(rows):
                return {**answers, field.name: left}
    return answers


def preview_of(content: Part, answers: Values, problem: Problem | None = None) -> Preview:
    """Return each step with its fields. A hidden field counts as unanswered, as in a case."""
    visible: dict[str, Any] = {}
    preview: Preview = []
    for step in steps_of(content):
        fields = []
        for view in step.fields:
            own = {view.name: answers.get(view.name)}
            fields.append(show_field(view, {**visible, **own}, {}, problem))
            if fields[-1].shown:
                visible.update(own)
        preview.append((step, fields))
    return preview
