"""The shared definitions in resolved form, as the form editor offers them."""

from __future__ import annotations

from functools import cache
from typing import Any

from services.cases.catalogue.files import read_shared
from services.cases.catalogue.orders import order_kinds
from services.cases.catalogue.resolving import Shared, resolved
from services.cases.catalogue.yaml_lines import MappingWithLines
from services.cases.contract.types.catalogue import FormRule, StepView
from services.cases.contract.types.type_drafts import AttachmentKind, SharedBlock, SharedParts

FIRST_STEPS = [
    {"block": "property"},
    {"key": "details", "title": {"nb": "Om saken", "nn": "Om saka", "en": "About the case"}},
]


@cache
def shared_parts() -> SharedParts:
    """Return the shared parts. The result is cached, because the files ship with the product."""
    shared = read_shared()
    blocks = (_block(name, shared) for name in shared.blocks)
    media = shared.attachments["media"]
    return SharedParts(
        blocks=[block for block in blocks if block.fields],
        attachments=[
            AttachmentKind(kind=kind, label=entry["label"], accept=media[entry["media"]])
            for kind, entry in shared.attachments["attachments"].items()
        ],
        appeal_bodies=shared.choices["appeal_body"],
        documentation=dict(shared.documentation),
        duties=dict(shared.duties),
        order_kinds={kind: each.label for kind, each in order_kinds().items()},
        first_steps=_resolve(FIRST_STEPS, shared)[0],
    )


def _block(name: str, shared: Shared) -> SharedBlock:
    step: dict[str, Any] = {"block": name}
    if "step" not in shared.blocks[name]:
        step = {"key": name, "title": {}, "fields": [{"block": name}]}
    [resolved_step], rules = _resolve([step], shared)
    return SharedBlock(name=name, fields=resolved_step["fields"], rules=rules)


def _resolve(steps: list[Any], shared: Shared) -> tuple[list[dict[str, Any]], list[dict[str, Any]]]:
    """Return steps and the rules of their blocks, in the form that a published version stores."""
    whole = resolved(MappingWithLines(steps=steps), shared, "blocks")
    return (
        [StepView(**step).model_dump(exclude_defaults=True) for step in whole["steps"]],
        [FormRule(**rule).model_dump(exclude_defaults=True) for rule in whole.get("rules", [])],
    )
