"""Semantic checks of a case type, which ensure that its form can be read and filled in."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from services.cases.catalogue.checks_of_fields import (
    CONDITION_FIELD_TYPES,
    faults_of_condition,
    faults_of_field,
    find_field,
    testable,
)
from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.catalogue.faults import fault
from services.cases.catalogue.yaml_lines import Path
from services.cases.contract.types.catalogue import (
    RULE_FIELD_TYPES,
    RULE_PARAMETERS,
    RULES_OF_ONE_FIELD,
    FieldView,
    FormRule,
)
from services.cases.contract.types.publishing import Fault

LANGUAGES = frozenset({"nb", "nn", "en"})


def faults(definition: CaseTypeDefinition, source: Any) -> list[Fault]:
    """Return all errors in a case type, with their paths; empty if it can be published."""
    return [
        *_duplicates(source, ("steps",), [step.key for step in definition.steps]),
        *_duplicates(source, ("steps",), [field.name for field in definition.fields()]),
        *_untranslated(source, source, ()),
        *_fields(definition, source),
        *_property_field(definition, source),
        *_rules(definition, source),
        *_work(definition, source),
        *_reported_done(definition, source),
        *_interval(definition, source),
        *_appeal(definition, source),
    ]


def _duplicates(source: Any, path: Path, names: list[str]) -> Iterator[Fault]:
    for name, count in Counter(names).items():
        if count > 1:
            yield fault("stands_twice", source, path, name=name)


def _untranslated(node: Any, source: Any, path: Path) -> Iterator[Fault]:
    """Yield an error for each translated text (a mapping with language keys) that lacks bokmål."""
    if isinstance(node, list):
        for position, part in enumerate(node):
            yield from _untranslated(part, source, (*path, position))
    elif isinstance(node, dict):
        if LANGUAGES.isdisjoint(node) and (node or path[-1] not in ("label", "title", "help")):
            for name, part in node.items():
                yield from _untranslated(part, source, (*path, name))
            return
        if not str(node.get("nb") or "").strip():
            yield fault("language_missing", source, path, language="nb")


def _fields(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    before: dict[str, FieldView] = {}
    for at, step in enumerate(definition.steps):
        for position, field in enumerate(step.fields):
            path = ("steps", at, "fields", position)
            yield from faults_of_field(field, before, source, path)
            before[field.name] = field


def _property_field(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    """Require one mandatory, always visible property or case field, which routing and search
    need.
    """
    places = [field for field in definition.fields() if field.type == "properties"]
    cases = [field for field in definition.fields() if field.type == "case"]
    wanted = places or cases
    if len(wanted) != 1 or not wanted[0].required or wanted[0].shown_when:
        yield fault("no_property", source, ("steps",))


def _rules(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    known = {field.name: field for field in definition.fields()}
    for at, rule in enumerate(definition.rules):
        path = ("rules", at)
        for name in [*rule.fields, *filter(None, (rule.total, rule.said_at)), *rule.when]:
            field = find_field(known, name)
            wanted = RULE_FIELD_TYPES.get(rule.kind)
            if field is None or (wanted and name not in rule.when and field.type not in wanted):
                yield fault("rule_field", source, path, field=name)
        yield from (
            fault("not_a_decider", source, path, field=name)
            for name in rule.when
            if name in known and known[name].type not in CONDITION_FIELD_TYPES
        )
        compared = [(name, each.type) for name in rule.fields if (each := find_field(known, name))]
        if rule.kind == "order" and {kind for _, kind in compared} == {"number", "date"}:
            odd = next(name for name, kind in compared if kind != compared[0][1])
            yield fault("rule_field", source, path, field=odd)
        if not _is_well_formed(rule):
            yield fault("rule_kind", source, path, kind=rule.kind)


def _work(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    """Check that documentation items and obligations are unique and depend only on possible
    answers.
    """
    if definition.work is None:
        return
    fields, work = {field.name: field for field in definition.fields()}, definition.work
    conditions: dict[Path, dict[str, list[str]]] = {
        **{
            ("documentation", at, "shown_when"): x.shown_when
            for at, x in enumerate(work.documentation)
        },
        **{("documentation", at, "unless"): x.unless for at, x in enumerate(work.documentation)},
        **{("duties", at, "shown_when"): x.shown_when for at, x in enumerate(work.duties)},
        **{("orders_first", kind): when for kind, when in work.orders_first.items()},
        **{("orders_unless", kind): when for kind, when in work.orders_unless.items()},
    }
    yield from _duplicates(source, ("work", "documentation"), [x.code for x in work.documentation])
    yield from _duplicates(source, ("work", "duties"), [x.code for x in work.duties])
    for path, condition in conditions.items():
        yield from faults_of_condition(condition, testable(fields), source, ("work", *path))
    answers = {name: [value] for name, value in definition.work.urgent_answers.items()}
    yield from faults_of_condition(answers, fields, source, ("work", "urgent_answers"))
    why = fields.get(definition.work.urgent_why)
    if definition.work.urgent_why and (why is None or why.type != "long_text"):
        field = definition.work.urgent_why
        yield fault("rule_field", source, ("work", "urgent_why"), field=field)
    for at, duty in enumerate(definition.work.duties):
        counted_from = fields.get(duty.counted_from)
        if duty.counted_from and (counted_from is None or counted_from.type != "date"):
            path = ("work", "duties", at, "counted_from")
            yield fault("rule_field", source, path, field=duty.counted_from)


def _reported_done(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    """Check that each report of finished work names fields of the right type and known items."""
    if definition.work is None:
        return
    fields = {field.name: field for field in definition.fields()}
    items = {part.code for part in definition.work.documentation}
    for at, report in enumerate(definition.work.reported_done):
        path = ("work", "reported_done", at)
        yield from faults_of_condition(report.when, fields, source, (*path, "when"))
        types = {report.date: "date", **dict.fromkeys(report.documentation.values(), "attachment")}
        for name in report.fields:
            if name not in fields or (name in types and fields[name].type != types[name]):
                yield fault("rule_field", source, path, field=name)
        for item in sorted(report.documentation.keys() - items):
            yield fault("unknown_list", source, (*path, "documentation"), name=item)


def _is_well_formed(rule: FormRule) -> bool:
    """Return whether a form rule has enough fields, and the parameter of its kind alone."""
    enough = len(rule.fields) >= (1 if rule.kind in RULES_OF_ONE_FIELD else 2)
    two = rule.kind != "within" or len(rule.fields) == 2
    given = {name for name in RULE_PARAMETERS.values() if getattr(rule, name) not in (None, "")}
    return enough and two and given == {RULE_PARAMETERS.get(rule.kind)} - {None}


def _interval(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    opens, closes = definition.opens_at, definition.closes_at
    if any(instant is not None and instant.tzinfo is None for instant in (opens, closes)):
        yield fault("no_time_zone", source, ("opens_at",))
    elif opens is not None and closes is not None and closes <= opens:
        yield fault("closes_before_opens", source, ("closes_at",))


def _appeal(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    """Check that `appeal_weeks` and `appeal_body` are either both set or both absent."""
    if (definition.appeal_weeks is None) != (definition.appeal_body is None):
        yield fault("appeal_halfway", source, ("appeal_weeks",))
