"""Shared blocks in a draft. A draft holds copies of their fields, which can be adjusted freely."""

from __future__ import annotations

from collections.abc import Collection
from copy import deepcopy

from gateway.features.case_types.editor.content import CONDITIONS, Part, fields_of, find
from services.cases.contract.types.type_drafts import SharedBlock, SharedParts

WORDING = ("label", "help")
TEXT_TYPES = frozenset({"text", "long_text"})
"""The only types between which a shared field may change."""


def add_block(content: Part, step: Part, block: SharedBlock, names: Collection[str]) -> list[Part]:
    """Append the named fields that the form lacks, and those that they depend on; return them.

    A rule of the block is added once the form has all of its fields.
    """
    wanted, present = set(names), {field["name"] for field in fields_of(content)}
    for field in reversed(block.fields):
        if field["name"] in wanted:
            wanted.update(name for key in CONDITIONS for name in field.get(key, {}))
    wanted -= present
    added = [deepcopy(field) for field in block.fields if field["name"] in wanted]
    step["fields"].extend(added)
    for rule in block.rules:
        named = {*rule["fields"], *rule.get("when", {})}
        if named & wanted and named <= present | wanted:
            content.setdefault("rules", []).append(deepcopy(rule))
    return added


def origin_of(field: Part, parts: SharedParts) -> tuple[str, Part] | None:
    """Return the name of the block that has this field, and the block's version of it."""
    types = TEXT_TYPES if field["type"] in TEXT_TYPES else {field["type"]}
    for block in parts.blocks:
        shared = find(block.fields, "name", field["name"])
        if shared and shared["type"] in types:
            return block.name, shared
    return None


def is_reworded(field: Part, shared: Part) -> bool:
    """Return whether a field's label or help text differs from its block's."""
    return any(field.get(key) != shared.get(key) for key in WORDING)


def restore_wording(field: Part, shared: Part) -> None:
    """Give a field its block's label and help text again."""
    field.update({key: shared.get(key) for key in WORDING})
