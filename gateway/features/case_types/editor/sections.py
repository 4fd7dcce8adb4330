"""The parts of a case type beside its questions, and the controls of each."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from copy import deepcopy
from dataclasses import dataclass
from typing import Any, Literal, get_args

from gateway.features.case_types.editor.content import DECIDING_TYPES, Part, fields_of, name_for
from gateway.features.case_types.editor.controls import Controls
from gateway.features.case_types.editor.review import Review
from gateway.features.case_types.editor.settings import Setting, Widget
from services.cases.contract.types.approvals import Meaning
from services.cases.contract.types.catalogue import (
    RULE_FIELD_TYPES,
    RULE_PARAMETERS,
    RULES_OF_ONE_FIELD,
    TODAY,
    WIZARD_ONLY,
)
from services.cases.contract.types.enums import FieldType, RuleKind
from services.cases.contract.types.type_drafts import SharedParts

SectionName = Literal[
    "rules", "quick", "approval", "decision", "work", "documentation", "duties", "reported_done"
]
SINGLE = ("quick", "decision", "work")
"""The sections with at most one entry. The others are lists."""
WORK_LISTS = ("documentation", "duties", "reported_done")
PRESET_WIDGETS: dict[str, Widget] = {
    "choice": "one",
    "yes_no": "one",
    "date": "one",
    "choices": "some",
    "number": "number",
    "text": "text",
}
ANY_TYPE = frozenset(get_args(FieldType))
CODE_LENGTH = 30


@dataclass(frozen=True)
class Section:
    """One section of `content`, described in the review's language."""

    name: SectionName
    content: Part
    review: Review
    shared: SharedParts

    @property
    def entries(self) -> list[Part]:
        """The stored entries."""
        owner = self.content.get("work", {}) if self.name in WORK_LISTS else self.content
        found = owner.get(self.name)
        return [] if found is None else [found] if self.name in SINGLE else found

    @property
    def deciders(self) -> list[Part]:
        """The questions on which an entry can depend."""
        if self.name in ("rules", "reported_done"):
            return [field for field in fields_of(self.content) if field["type"] in DECIDING_TYPES]
        return self.review.testable(self.content)

    @property
    def templates(self) -> dict[str, Part]:
        """What a new entry can start from, by name."""
        if self.name == "rules":
            return {kind: {"kind": kind} for kind in get_args(RuleKind)}
        if self.name in SINGLE and self.entries:
            return {}
        ready = {"documentation": self.shared.documentation, "duties": self.shared.duties}
        used = {entry.get("code") for entry in self.entries}
        offered = deepcopy(ready.get(self.name, {})).items()
        return {"": {}} | {
            code: {"code": code, **each} for code, each in offered if code not in used
        }

    def title(self, entry: Part) -> str:
        """Return the name of an entry or template."""
        if words := entry.get("says") or entry.get("label") or entry.get("title"):
            return self.review.say(words)
        if self.name == "rules":
            return self.review.text(f"type_sections.rule.{entry['kind']}")
        if "means" in entry:
            return self.review.text(f"type_sections.meaning.{entry['means']}")
        if "date" in entry:
            return self._questions().get(entry["date"], "")
        return self.review.text(f"type_sections.entry.{self.name}")

    def settings(self, entry: Part) -> list[Setting]:
        """Return the controls of an entry."""
        declare = {
            "rules": self._rule,
            "quick": self._quick,
            "approval": self._approval,
            "decision": self._decision,
            "work": self._work,
            "documentation": self._documentation,
            "duties": self._duty,
            "reported_done": self._reported_done,
        }
        return list(declare[self.name](entry))

    def apply(self, entry: Part, controls: Controls) -> None:
        """Change a stored entry, or add a template, as the form says. Raises InvalidRequest."""
        for setting in self.settings(entry):
            setting.apply(entry, controls, self.deciders)
        controls.ensure_valid()
        if self.name == "quick":
            labels = {field["name"]: field["label"] for field in fields_of(self.content)}
            entry["scan"] = {
                name: {"title": labels[name], **scan}
                for name, scan in entry.get("scan", {}).items()
                if "into" in scan and name in entry["ask"]
            }
        if "label" in entry and "code" not in entry:
            used = [each["code"] for each in self.entries]
            stem = name_for(entry["label"]["nb"], ())[:CODE_LENGTH]
            entry["code"] = name_for(stem, used, "own_")
        if self.name in SINGLE:
            self.content[self.name] = entry
        elif not any(each is entry for each in self.entries):
            owner = self.content.setdefault("work", {}) if self.name in WORK_LISTS else self.content
            owner.setdefault(self.name, []).append(entry)
        if self.name == "approval":  # the first entry that applies is used
            self.entries.sort(key=lambda each: not (each.get("when") or each.get("passed")))

    def remove(self, entry: Part) -> None:
        """Delete a stored entry."""
        if self.name in SINGLE:
            del self.content[self.name]
        else:
            self.entries.remove(entry)
        if self.name == "documentation":
            for report in self.content["work"].get("reported_done", []):
                report.get("documentation", {}).pop(entry["code"], None)

    def _rule(self, rule: Part) -> Iterator[Setting]:
        kind = rule["kind"]
        types = RULE_FIELD_TYPES.get(kind, ANY_TYPE)
        questions = self._questions(types)
        yield self._setting(
            "fields",
            "ordered",
            options=questions | self._columns(types),
            limits=(1 if kind in RULES_OF_ONE_FIELD else 2, 2 if kind == "within" else 100),
            help=self.review.text(f"type_sections.rule.{kind}"),
        )
        if kind == "sum":
            yield self._setting("total", "one", options=questions, required=True)
        if RULE_PARAMETERS.get(kind) == "days":
            yield self._setting("days", "whole", limits=(0, 36_500), required=True)
        if kind == "at_most":
            yield self._setting("limit", "number", required=True)
        yield self._setting("warns", "flag", default=False)
        yield self._setting("says", "long_texts", required=True)
        yield self._setting("said_at", "one", options=questions)
        yield self._condition("when")

    def _quick(self, quick: Part) -> Iterator[Setting]:
        yield self._setting("title", "texts", required=True)
        questions = self._questions(ANY_TYPE - WIZARD_ONLY)
        yield self._setting("ask", "ordered", options=questions, limits=(1, 100))
        for field in fields_of(self.content):
            name, options = field["name"], dict(self.review.options(field))
            if field["type"] == "date":
                fixed = quick.get("preset", {}).get(name, TODAY)
                options = {fixed: fixed, TODAY: self._term("today")}
            if (widget := PRESET_WIDGETS.get(field["type"])) and not field.get("touches"):
                group, unit = self._term("preset"), field.get("unit", "")
                label = self._label(field)
                yield Setting(f"preset.{name}", widget, label, options, help=unit, group=group)
        photos, group = self._questions({"attachment"}), self._term("scan")
        for name, label in self._questions({"text"}).items():
            if name in quick.get("ask", ()):
                into, title = (self._term(key, name=label) for key in ("scan_into", "scan_title"))
                yield Setting(f"scan.{name}.into", "one", into, photos, group=group)
                yield Setting(f"scan.{name}.title", "texts", title, group=group)

    def _approval(self, _: Part) -> Iterator[Setting]:
        meanings = {x: self.review.text(f"type_sections.meaning.{x}") for x in get_args(Meaning)}
        yield self._setting("means", "one", options=meanings, required=True)
        yield self._setting("waits", "flag", default=False)
        yield self._setting("note", "long_texts")
        yield self._condition("when")
        if dates := self._questions({"date"}) | self._columns({"date"}):
            yield self._setting("passed", "some", options=dates)

    def _decision(self, _: Part) -> Iterator[Setting]:
        questions = self._questions(ANY_TYPE - {"attachment", "properties", "line", "area"})
        yield self._setting("states", "some", options=questions)

    def _work(self, work: Part) -> Iterator[Setting]:
        orders = {
            kind: self.review.say(dict(label.items()))
            for kind, label in self.shared.order_kinds.items()
        }
        yield self._setting("orders", "some", options=orders)
        yield self._setting(
            "documentation_weeks", "whole", limits=(1, 52), default=2, required=True
        )
        for kind, label in orders.items():
            if kind in (*work.get("orders", ()), *work.get("orders_first", ())):
                group = self._term("orders_first")
                yield Setting(f"orders_first.{kind}", "condition", label, group=group)
                group = self._term("orders_unless")
                yield Setting(f"orders_unless.{kind}", "exception", label, group=group)
        group, reasons = self._term("urgent"), self._questions({"long_text"})
        yield self._setting("after_urgent_work", "flag", default=False, group=group)
        yield self._setting("urgent_why", "one", options=reasons, group=group)
        for field in fields_of(self.content):
            key, options = f"urgent_answers.{field['name']}", dict(self.review.options(field))
            label = self._term("urgent_answer", name=self._label(field))
            if field["type"] in ("choice", "yes_no"):
                yield Setting(key, "one", label, options, group=group)

    def _documentation(self, item: Part) -> Iterator[Setting]:
        yield self._setting("label", "texts", required=True)
        yield self._setting("help", "long_texts")
        yield self._setting(
            "kind", "one", options=self._kinds(item), default="ANNET", required=True
        )
        yield self._setting("required", "flag", default=True)
        yield self._setting("on_site", "flag", default=False)
        yield self._condition("shown_when")
        yield self._setting("unless", "exception")

    def _duty(self, duty: Part) -> Iterator[Setting]:
        yield self._setting("label", "texts", required=True)
        yield self._setting("help", "long_texts", required=True)
        starts = {each: self._term(each) for each in ("approval", "completion")}
        yield self._setting("follows", "one", options=starts, default="approval", required=True)
        yield self._setting("is_the_work", "flag", default=False)
        yield self._setting("counted_from", "one", options=self._questions({"date"}))
        yield self._setting("due_months", "whole", limits=(0, 120))
        yield self._setting("due_weeks", "whole", limits=(0, 52))
        yield self._setting("every_months", "whole", limits=(1, 120))
        yield self._setting("number", "texts")
        yield self._setting("kind", "one", options=self._kinds(duty))
        yield self._condition("shown_when")

    def _reported_done(self, _: Part) -> Iterator[Setting]:
        yield self._setting("date", "one", options=self._questions({"date"}), required=True)
        yield self._setting("answered", "ordered", options=self._questions())
        files = self._questions({"attachment"})
        for item in self.content.get("work", {}).get("documentation", []):
            label = self._term("delivered_by", name=self._label(item))
            yield Setting(f"documentation.{item['code']}", "one", label, files)
        yield self._condition("when")

    def _setting(self, key: str, widget: Widget, **more: Any) -> Setting:
        return Setting(key, widget, self._term(key), **more)

    def _condition(self, key: str) -> Setting:
        return Setting(key, "condition", self._term("when"), required=True, default={})

    def _term(self, key: str, **facts: str) -> str:
        return self.review.text(f"type_sections.term.{key}", **facts)

    def _label(self, part: Part) -> str:
        return self.review.say(part["label"])

    def _questions(self, types: Collection[str] = ANY_TYPE) -> dict[str, str]:
        fields = fields_of(self.content)
        return {field["name"]: self._label(field) for field in fields if field["type"] in types}

    def _columns(self, types: Collection[str]) -> dict[str, str]:
        return {
            f"{field['name']}.{each['name']}": f"{self._label(field)}: {self._label(each)}"
            for field in fields_of(self.content)
            for each in field.get("columns", [])
            if each["type"] in types
        }

    def _kinds(self, entry: Part) -> dict[str, str]:
        """Return the attachment types, including the entry's own if no form offers it."""
        own = {entry["kind"]: self._label(entry)} if "kind" in entry else {}
        return own | {each.kind: self._label(each.model_dump()) for each in self.shared.attachments}
