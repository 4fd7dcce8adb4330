"""Describes a draft for the administrator: its errors, missing translations and changes."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

from gateway.features.case_types.editor.content import DECIDING_TYPES, Part, fields_of, find
from gateway.features.case_types.editor.controls import number_text
from gateway.platform.problem import field_message
from gateway.platform.texts import texts
from services.cases.contract.meanings import affected
from services.cases.contract.types.case_rules import CaseRuleView
from services.cases.contract.types.publishing import Fault, TypeChange
from services.cases.contract.types.roles import PLAIN_ROLES
from services.cases.contract.types.type_drafts import TypeDraft
from services.chassis.i18n import Language
from services.chassis.messages import FieldError

TRANSLATIONS = ("nn", "en")
CATALOGUE_TEXTS = ("title", "summary", "for_whom", "how_long", "preconditions")
NUMBER_LIMITS = ("minimum", "maximum", "max_length", "fewest", "most")
_SECTION = re.compile(
    r"(?:work\.)?(rules|quick|approval|decision|documentation|duties|reported_done|work)\b(?:\.(\d+))?"
)
"""The start of a fault's place in one of the `sections`, and the entry's position."""


def address(code: str, page: str = "", **query: str) -> str:
    """Return the path of an editor page, with the query parameters that have a value."""
    given = urlencode({name: value for name, value in query.items() if value})
    return f"/katalog/{code}/rediger{page}" + (f"?{given}" if given else "")


@dataclass(frozen=True)
class Remark:
    """One line about a part of the draft, in the reader's language."""

    subject: str
    text: str
    link: str = ""
    before: str = ""
    after: str = ""


def missing_languages(node: Any) -> list[str]:
    """Return the languages that at least one text within a part lacks."""
    if isinstance(node, dict) and isinstance(node.get("nb"), str):
        return [code for code in TRANSLATIONS if not node.get(code)]
    parts = node.values() if isinstance(node, dict) else node if isinstance(node, list) else ()
    missing = {code for part in parts for code in missing_languages(part)}
    return [code for code in TRANSLATIONS if code in missing]


@dataclass(frozen=True)
class Review:
    """A draft, described in one language."""

    draft: TypeDraft
    language: Language

    def text(self, key: str, **facts: Any) -> str:
        """Return a text of the portal."""
        return texts().text(key, self.language, **facts)

    def say(self, words: dict[str, str] | None) -> str:
        """Return a text of the draft."""
        return (words.get(self.language) or words.get("nb", "")) if words else ""

    @property
    def is_changed(self) -> bool:
        """Whether the draft differs from the published version in more than its number."""
        published = self.draft.published or {}
        return {**self.draft.content, "version": 0} != {**published, "version": 0}

    def untranslated(self) -> list[Remark]:
        """List the parts whose texts fall back to bokmål, with the languages that they lack."""
        content, code = self.draft.content, self.draft.code
        about = [content.get(key) for key in CATALOGUE_TEXTS]
        parts = [(self.text("type_editor.about"), about, address(code, "/om"))]
        for step in content["steps"]:
            own = [step["title"], step.get("intro")]
            parts.append((self.say(step["title"]), own, address(code, "/steg", steg=step["key"])))
            parts.extend(
                (self.say(field["label"]), field, address(code, "/sporsmal", felt=field["name"]))
                for field in step["fields"]
            )
        return [
            Remark(subject, ", ".join(self.text(f"language_name.{each}") for each in gaps), link)
            for subject, part, link in parts
            if (gaps := missing_languages(part))
        ]

    def faults(self) -> list[Remark]:
        """List the errors that prevent publishing, each with a link to where it is fixed."""
        return [self._fault(fault) for fault in self.draft.faults]

    def _fault(self, fault: Fault) -> Remark:
        content, code = self.draft.content, self.draft.code
        fields = fields_of(content)
        named = find(fields, "name", fault.facts.get("field", ""))
        facts = {**fault.facts, "field": f"«{self.say(named['label'])}»"} if named else fault.facts
        error = FieldError(field="", code=f"fault_{fault.code}", facts=facts)
        text = field_message(error, self.language)
        top, _, rest = fault.place.partition(".")
        name = rest.partition(".fields.")[2].partition(".")[0]
        if field := find(fields, "name", name):
            return Remark(self.say(field["label"]), text, address(code, "/sporsmal", felt=name))
        if found := _SECTION.match(fault.place):
            link = address(code, "/innstilling", avsnitt=found[1], nr=found[2])
        else:
            link = address(code) if top == "steps" else address(code, "/om")
        return Remark(self._term(top), text, link)

    def _term(self, key: str) -> str:
        name = f"type_editor.term.{key}"
        return self.text(name) if texts().has(name) else key

    def changes(self) -> list[Remark]:
        """List the differences from the published version; empty for a new type."""
        old = self.draft.published
        if old is None:
            return []
        return [*self._steps(old), *(self._change(each, old) for each in self.draft.changes)]

    def asked_again(self) -> list[str]:
        """List the remaining questions whose present answers may not be kept."""
        names = {path.partition(".")[0] for path in self.draft.redefined}
        fields = fields_of(self.draft.content)
        return [self.say(field["label"]) for field in fields if field["name"] in names]

    def affected_rules(self, case_rules: list[CaseRuleView]) -> Iterator[Remark]:
        """Yield the rules and presets that refer to a removed or redefined question or choice."""
        content, code, paths = self.draft.content, self.draft.code, set(self.draft.redefined)
        for each in case_rules:
            if each.terms.case_type == code and affected(each.terms.answers, paths):
                kind = self.text(f"type_editor.case_rule.{each.kind}")
                yield Remark(each.terms.name, kind, f"/regler/{each.rule_id}")
        for at, rule in enumerate(content.get("rules", [])):
            named = {*rule["fields"], rule.get("total")}
            if named & paths or affected(rule.get("when", {}), paths):
                link = address(code, "/innstilling", avsnitt="rules", nr=str(at))
                yield Remark(self.say(rule["says"]), self._term("rules"), link)
        if (quick := content.get("quick")) and affected(quick.get("preset", {}), paths):
            link = address(code, "/innstilling", avsnitt="quick")
            yield Remark(self.say(quick["title"]), self._term("quick"), link)

    def _steps(self, old: Part) -> Iterator[Remark]:
        """Yield the changes of layout: added, removed or reworded steps, and reordering."""
        steps = self.draft.content["steps"]
        for step in steps:
            title, before = self.say(step["title"]), find(old["steps"], "key", step["key"])
            if before is None:
                yield Remark(title, self.text("type_editor.step_added"))
                continue
            for key in ("title", "intro"):
                if before.get(key) != step.get(key):
                    was, now = self.say(before.get(key)), self.say(step.get(key))
                    yield Remark(title, self.text("change.words_changed"), "", was, now)
            if _is_reordered(before["fields"], step["fields"], "name"):
                yield Remark(title, self.text("type_editor.reordered"))
        for step in old["steps"]:
            if not find(steps, "key", step["key"]):
                yield Remark(self.say(step["title"]), self.text("type_editor.step_removed"))
        if _is_reordered(old["steps"], steps, "key"):
            yield Remark(self._term("steps"), self.text("type_editor.reordered"))

    def _change(self, change: TypeChange, old: Part) -> Remark:
        sides = (old, self.draft.content)
        kind = change.kind
        if change.label is None:
            subject = self._term(change.field)
            was, now = (self._value(change.field, side.get(change.field)) for side in sides)
            text = self.text("type_editor.changed")
        else:
            subject = self.say(dict(change.label.items()))
            if not find(fields_of(old), "name", change.field):
                kind = "field_added"
            was, now = (self._attribute(kind, side, change.field) for side in sides)
            text = self.text(f"change.{kind}")
        return Remark(subject, text, "", was, now) if was != now else Remark(subject, text)

    def _attribute(self, kind: str, content: Part, name: str) -> str:
        """Describe what a kind of change concerns, in one version of a field."""
        field = find(fields_of(content), "name", name)
        if field is None:
            return ""
        items = field.get("choices") or field.get("columns", [])
        limits = [key for key in NUMBER_LIMITS if key in field]
        lines = {
            "words_changed": [self.say(field["label"]), self.say(field.get("help"))],
            "choices_changed": [self.say(item["label"]) for item in items],
            "limits_changed": [
                *(f"{self._term(key)}: {number_text(field[key])}" for key in limits),
                field.get("unit", ""),
            ],
        }
        described = kind in ("field_added", "type_changed", "conditions_changed")
        return "\n".join(filter(None, lines.get(kind, self.facts(field, content) * described)))

    def facts(self, field: Part, content: Part | None = None) -> list[str]:
        """Describe a field's type, whether it is required, and its conditions."""
        facts = [self.text(f"type_editor.type.{field['type']}")]
        if field.get("touches"):
            facts.append(f"{self.text('type_editor.from_map')}: {field['touches']}")
        if field.get("role") in PLAIN_ROLES:
            facts.append(self.text(f"type_editor.role.{field['role']}"))
        if field.get("required"):
            facts.append(self.text("change.now_required"))
        for key, text in (
            ("shown_when", "type_editor.shown_if"),
            ("required_when", "type_editor.required_if"),
        ):
            facts += self.conditions(field.get(key, {}), text, content)
        return facts

    def conditions(self, condition: Part, text: str, content: Part | None = None) -> Iterator[str]:
        """Describe each entry of a condition with the text of the given key."""
        for name, values in condition.items():
            if decider := find(self.testable(content or self.draft.content), "name", name):
                labels, word = dict(self.options(decider)), self.text("catalogue.or")
                answers = f" {word} ".join(labels.get(value, value) for value in values)
                yield self.text(text, question=self.say(decider["label"]), answers=answers)

    def testable(self, content: Part) -> list[Part]:
        """Return what an approval's condition can name, each like a question with choices."""
        found = []
        for field in fields_of(content):
            name, label = field["name"], self.say(field["label"])
            if field["type"] in DECIDING_TYPES:
                found.append(field)
            elif field["type"] != "properties":
                words = self.text("type_sections.is_answered", name=label)
                found.append({"name": name, "label": {"nb": words}})
            found += [
                x
                | {
                    "name": f"{name}.{x['name']}",
                    "label": {"nb": f"{label}: {self.say(x['label'])}"},
                }
                for x in field.get("columns", [])
                if x["type"] == "choice"
            ]
        return found

    def options(self, decider: Part) -> list[tuple[str, str]]:
        """Return the possible answers to a question on which others can depend."""
        choices = [(each["value"], self.say(each["label"])) for each in decider.get("choices", [])]
        return choices or [("yes", self.text("answer.yes")), ("no", self.text("answer.no"))]

    def _value(self, key: str, value: Any) -> str:
        """Describe a value outside the form; empty if it has no short description."""
        if isinstance(value, list):
            return "\n".join(filter(None, (self._value(key, each) for each in value)))
        if key == "deadline":
            [(unit, number)] = value.items()
            return f"{number} {self._term(unit).lower()}"
        if key == "approval" and value:
            return self.text(f"type_sections.meaning.{value['means']}")
        if isinstance(value, dict):
            return self.say(value.get("says", value))
        prefix = {"topic": "catalogue.topic.", "class": "type_editor.class."}.get(key)
        if prefix and value:
            return self.text(f"{prefix}{value}")
        return "" if value is None or key in ("lifecycle", "letters") else str(value)


def _is_reordered(old: list[Part], new: list[Part], key: str) -> bool:
    """Return whether the parts that both lists have are in a different order."""
    before, after = [part[key] for part in old], [part[key] for part in new]
    return [name for name in before if name in after] != [name for name in after if name in before]
