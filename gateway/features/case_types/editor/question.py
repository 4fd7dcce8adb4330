"""Applies the question form to a field, or to a column of a table."""

from __future__ import annotations

from copy import deepcopy
from dataclasses import dataclass
from typing import get_args

from gateway.features.case_types.editor.blocks import TEXT_TYPES, origin_of
from gateway.features.case_types.editor.content import (
    DECIDING_TYPES,
    FIELD_PREFIX,
    Part,
    fields_of,
    find,
    has_location,
    misordered,
    name_for,
    put,
    step_of,
)
from gateway.features.case_types.editor.controls import Controls
from gateway.features.case_types.editor.dependents import Removed, release
from services.cases.contract.types.enums import Effect, FieldType, Referable
from services.cases.contract.types.roles import PLAIN_ROLES, ROLES
from services.cases.contract.types.type_drafts import SharedParts

COLUMN_TYPES = ("text", "number", "date", "yes_no", "choice", "orgnr", "email", "mobile")
DEFAULT_LENGTH = {"text": 200, "long_text": 4000}
LONGEST_ANSWER = 20_000
MAX_ROWS = 100
MAX_ITEMS = 100
"""Maximum choices or columns of one question."""
LONGEST_UNIT = 20
TYPE_KEYS = (
    "choices", "columns", "unit", "whole", "minimum", "maximum", "max_length", "kind", "accept",
    "fewest", "most", "refers_to", "effect", "touches", "role",
)  # fmt: skip
"""Keys that belong to particular field types."""


@dataclass(frozen=True)
class Question:
    """A field within its draft. A new one has no name and is not in its step yet."""

    content: Part
    step: Part
    field: Part
    table: Part | None = None
    """The field of which this is a column."""

    @property
    def path(self) -> str:
        """The name by which rules refer to it: `field`, or `field.column`."""
        return ".".join(part["name"] for part in (self.table, self.field) if part)

    @property
    def types(self) -> tuple[str, ...]:
        """The field types that it can have."""
        if self.table:
            return COLUMN_TYPES
        other = find(fields_of(self.content), "type", "properties") not in (None, self.field)
        return tuple(kind for kind in get_args(FieldType) if not (other and kind == "properties"))

    @property
    def roles(self) -> list[str]:
        """The roles that it can be given. A field that is named after a role already has one."""
        if self.table or self.field["name"] in ROLES:
            return []
        return list(dict.fromkeys([*PLAIN_ROLES, *filter(None, [self.field.get("role")])]))

    @property
    def deciders(self) -> list[Part]:
        """The earlier questions on which it can depend."""
        earlier: list[Part] = []
        for step in self.content["steps"]:
            earlier.extend(step["fields"])
            if step is self.step:
                break
        if self.field in earlier:
            earlier = earlier[: earlier.index(self.field)]
        return [field for field in earlier if field["type"] in DECIDING_TYPES]

    @property
    def items(self) -> tuple[list[Part], str]:
        """Its choices or columns, and the key that identifies one."""
        if self.field["type"] == "rows":
            return self.field.get("columns", []), "name"
        return self.field.get("choices", []), "value"

    def removal_of(self, item: str) -> Removed:
        """Describe the removal of one of its choices or columns."""
        if self.field["type"] == "rows":
            return Removed({f"{self.path}.{item}"})
        return Removed({self.path}, item)


def new_question(content: Part, step: Part) -> Question:
    """Return a question that `apply` will append to the step."""
    return Question(content, step, {"name": "", "type": "text", "required": True})


def locate(content: Part, name: str, column: str, step_key: str) -> Question | None:
    """Return the named field or column, or else a new field for a step; None if it is gone."""
    if not name:
        step = find(content["steps"], "key", step_key)
        return new_question(content, step) if step else None
    step, field = step_of(content, name), find(fields_of(content), "name", name)
    if step is None or field is None:
        return None
    if not column:
        return Question(content, step, field)
    cell = find(field.get("columns", []), "name", column)
    return Question(content, step, cell, field) if cell else None


def apply(question: Question, controls: Controls, parts: SharedParts, taken: list[str]) -> None:
    """Change the draft as the form says. Raises InvalidRequest; discard the draft then.

    `taken` are the paths in published versions. A new part avoids them, or it would inherit the
    answers and rules of an earlier one.
    """
    content, field = question.content, question.field
    had_location, before = has_location(content), dict(field)
    kind = controls.one_of("q.type", question.types)
    if {kind, field["type"]} - {"choice", "choices"} and kind != field["type"]:
        _change_type(question, controls)
        # The portal prefills and reads shared fields by name, and expects their type.
        if not question.table and origin_of(field, parts) and {kind, field["type"]} != TEXT_TYPES:
            controls.refuse("q.type", "editor_shared_type")
    field["type"] = kind
    field["label"] = controls.texts("q.label")
    own = f"{question.path}."
    taken_items = [path.removeprefix(own) for path in taken if path.startswith(own)]
    _type_settings(field, before, controls, parts, taken_items)
    if question.table:
        put(field, "required", controls.one_of("q.required", ("yes", "no")) == "yes")
        controls.ensure_valid()
        return
    if kind == "yes_no" and "q.touches" in controls.form.data:
        offered = ["", before.get("touches", ""), *parts.map_areas]
        put(field, "touches", controls.one_of("q.touches", offered))
    if question.roles and "q.role" in controls.form.data:
        put(field, "role", controls.one_of("q.role", ["", *question.roles]))
        if kind not in ROLES.get(field.get("role", ""), [kind]):
            controls.refuse("q.role", "fault_role_misplaced")
    for choice in field.get("choices", []):
        if (control := f"q.leads.{choice['value']}") in controls.form.data:
            put(choice, "leads_to", controls.line(control) if kind == "choice" else "")
    put(field, "help", controls.texts("q.help", required=False, long=True))
    _conditions(question, controls)
    controls.ensure_valid()
    _place(question, controls, taken)
    if had_location and not has_location(content):
        controls.refuse("q.required", "editor_location")
    controls.ensure_valid()


def _change_type(question: Question, controls: Controls) -> None:
    """Drop the settings of the previous type, unless something depends on the answer."""
    if question.field["name"]:
        for found in release(deepcopy(question.content), Removed({question.path}))[:1]:
            label = (found.label or question.content["title"])["nb"]
            controls.refuse("q.type", "editor_type_in_use", other=label)
    for key in TYPE_KEYS:
        question.field.pop(key, None)


def _type_settings(
    field: Part, before: Part, controls: Controls, parts: SharedParts, taken: list[str]
) -> None:
    match field["type"]:
        case "text" | "long_text" as kind:
            longest = controls.whole("q.max_length", 1, LONGEST_ANSWER)
            if kind != before["type"] and longest == before.get("max_length"):
                longest = None
            field["max_length"] = longest or DEFAULT_LENGTH[kind]
        case "number":
            put(field, "unit", controls.line("q.unit", LONGEST_UNIT))
            put(field, "whole", controls.form.text("q.whole") == "yes")
            low, high = controls.number("q.minimum"), controls.number("q.maximum")
            _limits(field, controls, minimum=low, maximum=high)
        case "choice" | "choices":
            _items(field, controls, "choices", taken)
        case "rows":
            _items(field, controls, "columns", taken)
            low, high = (controls.whole(f"q.{key}", 1, MAX_ROWS) for key in ("fewest", "most"))
            _limits(field, controls, fewest=low, most=high)
        case "attachment":
            accepted = {each.kind: each.accept for each in parts.attachments}
            chosen = controls.one_of("q.kind", accepted)
            if chosen != field.get("kind"):
                field.update(kind=chosen, accept=accepted.get(chosen))
        case "case":
            field["refers_to"] = controls.one_of("q.refers_to", get_args(Referable))
            if controls.line("q.effect"):
                field["effect"] = controls.one_of("q.effect", get_args(Effect))


def _limits(field: Part, controls: Controls, **limits: float | None) -> None:
    (_, low), (upper, high) = limits.items()
    if low is not None and high is not None and low > high:
        controls.refuse(f"q.{upper}", "fault_minimum_over_maximum")
    for key, limit in limits.items():
        put(field, key, limit)


def _items(field: Part, controls: Controls, key: str, taken: list[str]) -> None:
    """Relabel a field's choices or columns, which retain their names, and append the new ones."""
    items, identity = field.setdefault(key, []), "value" if key == "choices" else "name"
    for item in items:
        item["label"] = controls.texts(f"q.item.{item[identity]}")
    added = controls.lines(f"q.new_{key}")
    if len(items) + len(added) > MAX_ITEMS:
        controls.refuse(f"q.new_{key}", "editor_too_many", most=MAX_ITEMS)
        return
    for label in added:
        used = [*taken, *(item[identity] for item in items)]
        if key == "choices":
            items.append({"value": name_for(label, used), "label": {"nb": label}})
        else:
            column = {"name": name_for(label, used, FIELD_PREFIX), "label": {"nb": label}}
            items.append({**column, "type": "text", "max_length": DEFAULT_LENGTH["text"]})
    if not items:
        controls.refuse(f"q.new_{key}", "editor_no_items")


def _conditions(question: Question, controls: Controls) -> None:
    required = controls.one_of("q.required", ("yes", "no", "when"))
    shown = controls.one_of("q.shown", ("always", "when"))
    put(question.field, "required", required == "yes")
    for control, mode in (("shown", shown), ("required", required)):
        key = f"{control}_when"
        deciders = question.deciders if mode == "when" else []
        condition = controls.condition(f"q.{key}", deciders, question.field.get(key, {}))
        if mode == "when" and not condition:
            controls.refuse(f"q.{control}", "editor_no_condition")
        put(question.field, key, condition)


def _place(question: Question, controls: Controls, taken: list[str]) -> None:
    """Name a new field, and append it or a moved field to the selected step."""
    content, field = question.content, question.field
    step = find(content["steps"], "key", controls.form.text("q.step")) or question.step
    if not field["name"]:
        used = [*taken, *(each["name"] for each in fields_of(content))]
        field["name"] = name_for(field["label"]["nb"], used, FIELD_PREFIX)
        step["fields"].append(field)
    elif step is not question.step:
        question.step["fields"].remove(field)
        step["fields"].append(field)
    check_order(content, controls, "q.step")


def check_order(content: Part, controls: Controls, control: str) -> None:
    """Report an error at `control` if a question now precedes one that it depends on."""
    if pair := misordered(content):
        question, other = (field["label"]["nb"] for field in pair)
        controls.refuse(control, "editor_order", question=question, other=other)
