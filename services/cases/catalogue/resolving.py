"""Resolves a case type's references to shared definitions.

- block: owner             the fields and rules of blocks/owner.yaml; `only` selects fields,
                           `required`, `shown_when` and `required_when` apply to all of them,
                           and `with: {name: {...}}` overrides one field
choices: pipe_material     a list from choices.yaml
days: =adk1_valid_days     a number from numbers.yaml; `{adk1_valid_days}` inside a text
appeal_body: municipal     an appeal body from choices.yaml
- part: survey             a documentation item from documentation.yaml (under `work`)
- duty: meter_returned     a permit obligation from duties.yaml (under `work`)
kind: FOTO                 the label and media types of a type in attachments.yaml
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from services.cases.catalogue.faults import CatalogueInvalid, fault
from services.cases.catalogue.yaml_lines import LiteralText, MappingWithLines, Path, at_same_lines
from services.cases.contract.types.enums import FaultCode
from services.cases.contract.types.publishing import Fault

DEFAULT_MAX_LENGTH = {"text": 200, "long_text": 4000}
"""Default maximum length of text fields, in characters."""
NUMBER = re.compile(r"\{([a-z0-9_]+)\}")
PER_FIELD_KEYS = frozenset({"required", "shown_when", "required_when"})
"""Keys of a block reference that apply to every field in the block."""
BLOCK_REFERENCE_KEYS = PER_FIELD_KEYS | {"block", "only", "with"}


@dataclass(frozen=True)
class Shared:
    """The shared definitions that case types refer to."""

    attachments: Mapping[str, Any]
    blocks: Mapping[str, Mapping[str, Any]]
    choices: Mapping[str, Any]
    documentation: Mapping[str, Any]
    duties: Mapping[str, Any]
    numbers: Mapping[str, Any]


def resolved(source: MappingWithLines, shared: Shared, name: str) -> MappingWithLines:
    """Return a case type with its references resolved.

    Raises CatalogueInvalid listing every unknown reference.
    """
    resolver = _Resolver(source, shared)
    made = resolver.whole()
    if resolver.faults:
        raise CatalogueInvalid(name, resolver.faults)
    return made


class _Resolver:
    """Resolves one case type's references, collecting all errors instead of stopping at the
    first.
    """

    def __init__(self, source: MappingWithLines, shared: Shared) -> None:
        self.source, self.shared = source, shared
        self.faults: list[Fault] = []
        self.rules: list[Any] = []

    def whole(self) -> MappingWithLines:
        content = dict(self.source)
        if isinstance(content.get("steps"), list):
            content["steps"] = [
                self._step(step, ("steps", at)) for at, step in enumerate(content["steps"])
            ]
        if isinstance(content.get("work"), dict):
            content["work"] = self._work(content["work"])
        if self.rules and isinstance(own := content.get("rules") or [], list):
            content["rules"] = [*own, *self.rules]
        if isinstance(content.get("competence"), str):
            listed = self._listed(content["competence"], ("competence",))
            content["competence"] = [choice["label"] for choice in listed]
        if isinstance(content.get("appeal_body"), str):
            content["appeal_body"] = self._body(content["appeal_body"])
        made = self._numbered(at_same_lines(self.source, content), ())
        return made if isinstance(made, MappingWithLines) else self.source

    def _work(self, terms: Mapping[str, Any]) -> MappingWithLines:
        """Resolve the documentation items and permit obligations under `work`."""
        shared = {
            "documentation": ("part", self.shared.documentation),
            "duties": ("duty", self.shared.duties),
        }
        whole = {
            name: [
                self._named_in(known, key, entry, ("work", name, at))
                for at, entry in enumerate(terms[name])
            ]
            for name, (key, known) in shared.items()
            if isinstance(terms.get(name), list)
        }
        return at_same_lines(terms, {**terms, **whole})

    def _named_in(self, known: Mapping[str, Any], key: str, entry: Any, path: Path) -> Any:
        """Merge a YAML entry's keys over the shared definition that it refers to; return an entry
        without a reference unchanged.
        """
        if not isinstance(entry, dict) or key not in entry:
            return entry
        found = self._named(known, entry[key], "unknown_list", (*path, key))
        own = {name: value for name, value in entry.items() if name != key}
        return at_same_lines(entry, {"code": entry[key], **found, **own})

    def _step(self, entry: Any, path: Path) -> Any:
        if not isinstance(entry, dict):
            return entry
        own = {key: part for key, part in entry.items() if key != "block"}
        step = {**self._block(entry, path).get("step", {}), **own} if "block" in entry else entry
        parts = step.get("fields")
        if not isinstance(parts, list | None):
            self._fault("wrong_value", (*path, "fields"))
        fields = [
            self._completed(field, (*path, "fields", at))
            for at, part in enumerate(parts if isinstance(parts, list) else [])
            for field in self._fields(part, (*path, "fields", at))
        ]
        return at_same_lines(entry, {**step, "fields": fields})

    def _fields(self, part: Any, path: Path) -> list[Any]:
        """Expand a block reference to its fields, with overrides applied; return a plain field as
        it is.
        """
        if not isinstance(part, dict) or "block" not in part:
            return [part]
        block = self._block(part, path)
        for key in set(part) - BLOCK_REFERENCE_KEYS:
            self._fault("unknown_key", (*path, key))
        chosen = {field["name"]: field for field in block.get("fields", [])}
        only, single = part.get("only", list(chosen)), part.get("with", {})
        if not (isinstance(only, list) and all(isinstance(each, str) for each in only)):
            self._fault("wrong_value", (*path, "only"))
            return []
        if not (isinstance(single, dict) and all(isinstance(x, dict) for x in single.values())):
            self._fault("wrong_value", (*path, "with"))
            return []
        for name in (*only, *single):
            if name not in chosen:
                self._fault("rule_field", path, field=str(name))
        for_each = {name: value for name, value in part.items() if name in PER_FIELD_KEYS}
        taken = [name for name in only if name in chosen]
        if set(taken) == set(chosen):
            self.rules.extend(block.get("rules", []))
        return [
            at_same_lines(part, {**chosen[name], **for_each, **single.get(name, {})})
            for name in taken
        ]

    def _block(self, entry: Mapping[str, Any], path: Path) -> Mapping[str, Any]:
        known = self.shared.blocks
        found: Mapping[str, Any] = self._named(
            known, entry["block"], "unknown_block", (*path, "block")
        )
        return found

    def _completed(self, field: Any, path: Path) -> Any:
        if not isinstance(field, dict):
            return field
        made = dict(field)
        if isinstance(made.get("choices"), str):
            made["choices"] = self._listed(made["choices"], (*path, "choices"))
        if isinstance(made.get("columns"), list):
            made["columns"] = [
                self._completed(column, (*path, "columns", at))
                for at, column in enumerate(made["columns"])
            ]
        if str(made.get("type")) in DEFAULT_MAX_LENGTH:
            made = {"max_length": DEFAULT_MAX_LENGTH[made["type"]], **made}
        if made.get("type") == "attachment":
            made = {**self._attachment(made.get("kind"), (*path, "kind")), **made}
        return at_same_lines(field, made)

    def _attachment(self, kind: Any, path: Path) -> dict[str, Any]:
        known = self.shared.attachments.get("attachments", {})
        found = self._named(known, kind, "unknown_attachment", path)
        if not found:
            return {}
        media = self.shared.attachments["media"][found["media"]]
        return {"label": found["label"], "accept": media}

    def _listed(self, name: str, path: Path) -> list[Any]:
        found = self._named(self.shared.choices, name, "unknown_list", path)
        return list(found) if found else []

    def _body(self, name: str) -> Any:
        known = {body["value"]: body["label"] for body in self.shared.choices["appeal_body"]}
        return self._named(known, name, "unknown_list", ("appeal_body",))

    def _named(self, known: Mapping[str, Any], name: Any, code: FaultCode, path: Path) -> Any:
        if isinstance(name, str) and name in known:
            return known[name]
        self._fault(code, path, name=str(name))
        return {}

    def _numbered(self, node: Any, path: Path) -> Any:
        """Replace `=name` and `{name}` in a node with the values from numbers.yaml."""
        if isinstance(node, dict):
            return at_same_lines(
                node, {key: self._numbered(node[key], (*path, key)) for key in node}
            )
        if isinstance(node, list):
            return [self._numbered(part, (*path, at)) for at, part in enumerate(node)]
        if isinstance(node, LiteralText):
            return str(node)
        if isinstance(node, str) and node.startswith("="):
            return self._number(node[1:], path)
        if isinstance(node, str):
            return NUMBER.sub(lambda found: self._in_text(found, path), node)
        return node

    def _in_text(self, found: re.Match[str], path: Path) -> str:
        name = found.group(1)
        return found.group() if name == "time" else str(self._number(name, path)).replace(".", ",")

    def _number(self, name: str, path: Path) -> Any:
        if name in self.shared.numbers:
            return self.shared.numbers[name]
        self._fault("unknown_number", path, name=name)
        return 0

    def _fault(self, code: FaultCode, path: Path, **facts: Any) -> None:
        self.faults.append(fault(code, self.source, path, **facts))
