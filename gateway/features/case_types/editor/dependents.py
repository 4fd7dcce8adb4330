"""Removal of questions, choices and columns, together with whatever depends on them."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Literal

from gateway.features.case_types.editor.content import Part, fields_of, put

Effect = Literal[
    "always_shown", "less_conditional", "not_required", "rule", "quick", "approval", "work"
]


@dataclass(frozen=True)
class Consequence:
    """A change that a removal causes elsewhere; `label` names the affected part."""

    effect: Effect
    label: dict[str, str]


@dataclass(frozen=True)
class Removed:
    """What is removed: whole fields (a column as `field.column`), or one choice of a field."""

    names: Collection[str]
    choice: str | None = None

    def covers(self, name: str) -> bool:
        """Return whether the named field or column no longer exists."""
        return self.choice is None and (name in self.names or name.partition(".")[0] in self.names)

    def answers(self, name: str, value: object) -> bool:
        """Return whether a fixed answer, or one of a list of them, is no longer possible."""
        values = value if isinstance(value, list) else [value]
        return self.covers(name) or (name in self.names and self.choice in values)

    def narrow(self, condition: dict[str, list[str]]) -> bool:
        """Delete impossible answers from a condition; return whether a whole entry was deleted."""
        before = len(condition)
        for name in [name for name in condition if name in self.names or self.covers(name)]:
            left = [value for value in condition[name] if not self.answers(name, value)]
            put(condition, name, left)
        return len(condition) < before


def release(content: Part, removed: Removed) -> list[Consequence]:
    """Delete every reference to what is removed, and return the consequences.

    A question that loses its condition is retained. A rule, documentation item or obligation that
    loses its condition could never apply again, and is deleted.
    """
    found = [*_questions(content, removed), *_rules(content, removed)]
    if "quick" in content:
        found.extend(_quick_form(content, removed))
    if _approval(content, removed):
        found.append(Consequence("approval", {}))
    if "work" in content:
        found.extend(_work_items(content["work"], removed))
        if _work_terms(content["work"], removed):
            found.append(Consequence("work", {}))
    return found


def _questions(content: Part, removed: Removed) -> Iterator[Consequence]:
    for field in fields_of(content):
        if removed.covers(field["name"]):
            continue
        if removed.narrow(field.get("shown_when", {})):
            effect: Effect = "less_conditional" if field["shown_when"] else "always_shown"
            yield Consequence(effect, field["label"])
        if removed.narrow(field.get("required_when", {})):
            del field["required_when"]
            yield Consequence("not_required", field["label"])


def _rules(content: Part, removed: Removed) -> Iterator[Consequence]:
    for rule in list(content.get("rules", [])):
        named = [*rule["fields"], rule.get("total", ""), rule.get("said_at", "")]
        if removed.narrow(rule.get("when", {})) or any(map(removed.covers, named)):
            content["rules"].remove(rule)
            yield Consequence("rule", rule["says"])


def _quick_form(content: Part, removed: Removed) -> Iterator[Consequence]:
    quick = content["quick"]
    retained = {
        "ask": [name for name in quick["ask"] if not removed.covers(name)],
        "preset": {
            name: value
            for name, value in quick.get("preset", {}).items()
            if not removed.answers(name, value)
        },
        "scan": {
            name: scan
            for name, scan in quick.get("scan", {}).items()
            if not (removed.covers(name) or removed.covers(scan["into"]))
        },
    }
    if any(len(part) < len(quick.get(key, ())) for key, part in retained.items()):
        quick.update(retained)
        if not quick["ask"]:
            del content["quick"]
        yield Consequence("quick", quick["title"])


def _approval(content: Part, removed: Removed) -> bool:
    """Delete the meanings that can no longer apply, and return whether there were any."""
    if stated := content.get("decision", {}).get("states"):
        stated[:] = [name for name in stated if not removed.covers(name)]
    entries = content.get("approval", [])
    lost = [
        each
        for each in entries
        if removed.narrow(each.get("when", {})) or any(map(removed.covers, each.get("passed", [])))
    ]
    entries[:] = [each for each in entries if not any(each is other for other in lost)]
    return bool(lost)


def _work_items(work: Part, removed: Removed) -> Iterator[Consequence]:
    for key in ("documentation", "duties"):
        for item in list(work.get(key, [])):
            counted_from = item.get("counted_from", "")
            if removed.narrow(item.get("unless", {})):
                del item["unless"]
            if removed.narrow(item.get("shown_when", {})) or removed.covers(counted_from):
                work[key].remove(item)
                yield Consequence("work", item["label"])


def _work_terms(work: Part, removed: Removed) -> bool:
    """Delete the terms for orders, urgent work and finished work; return whether there were any."""
    reports = work.get("reported_done", [])
    items = {item["code"] for item in work.get("documentation", [])}
    lost_orders = [
        orders.pop(kind)
        for orders in (work.get("orders_first", {}), work.get("orders_unless", {}))
        for kind in list(orders)
        if removed.narrow(orders[kind])
    ]
    lost_reports = [report for report in reports if _is_void(report, removed, items)]
    for report in lost_reports:
        reports.remove(report)
    answers = work.get("urgent_answers", {})
    lost_answers = [name for name, value in answers.items() if removed.answers(name, value)]
    for name in lost_answers:
        del answers[name]
    lost_reason = removed.covers(work.get("urgent_why", "")) and work.pop("urgent_why")
    return bool(lost_orders or lost_reports or lost_answers or lost_reason)


def _is_void(report: Part, removed: Removed, items: set[str]) -> bool:
    delivered = report.get("documentation", {})
    named = [report["date"], *delivered.values(), *report.get("answered", [])]
    lost = removed.narrow(report.get("when", {})) or any(map(removed.covers, named))
    return lost or not delivered.keys() <= items
