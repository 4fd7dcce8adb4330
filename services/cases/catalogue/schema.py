"""Builds the JSON Schema (draft 2020-12) of a case type's form, for API clients."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from services.cases.catalogue.answers import CASE_NUMBER, MAX_ITEMS
from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.catalogue.drawings import MIN_AREA_VERTICES, MIN_LINE_VERTICES, drawing_schema
from services.cases.contract.types.catalogue import MOST_FILES, FieldView, FormRule
from services.cases.contract.types.enums import FieldType
from services.chassis.norway import Property

Schema = dict[str, Any]
RULES = "x-rules"
"""Extension keyword for rules that JSON Schema cannot express, such as `past` or `sum`; the server
enforces them.
"""


def json_schema(definition: CaseTypeDefinition) -> Schema:
    """Return the JSON Schema that a complete form must satisfy, with titles in bokmål."""
    fields = list(definition.fields())
    by_name = {field.name: field for field in fields}
    rules = [rule for rule in definition.rules if not rule.warns]
    requested = [field for field in fields if not field.touches]
    always = [field.name for field in requested if field.required and not field.shown_when]
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": definition.title["nb"],
        "type": "object",
        "additionalProperties": False,
        "properties": {field.name: _property(field) for field in fields},
        "required": always,
        "allOf": [
            *(rule for field in requested for rule in _rules(field, by_name)),
            *(_any_of(rule, by_name) for rule in rules if rule.kind == "any_of"),
        ],
        RULES: [
            rule.model_dump(mode="json", exclude_defaults=True)
            for rule in rules
            if rule.kind != "any_of"
        ],
    }


def _rules(field: FieldView, by_name: dict[str, FieldView]) -> list[Schema]:
    rules: list[Schema] = []
    demanded: Schema = {"required": [field.name]}
    if field.shown_when:
        rule: Schema = {
            "if": _condition(field.shown_when, by_name),
            "else": {"properties": {field.name: False}},
        }
        rules.append({**rule, "then": demanded} if field.required else rule)
    if field.required_when:
        both = {**field.shown_when, **field.required_when}
        rules.append({"if": _condition(both, by_name), "then": demanded})
    return rules


def _any_of(rule: FormRule, by_name: dict[str, FieldView]) -> Schema:
    demanded: Schema = {"anyOf": [{"required": [name]} for name in rule.fields]}
    return {"if": _condition(rule.when, by_name), "then": demanded} if rule.when else demanded


def _condition(condition: dict[str, list[str]], by_name: dict[str, FieldView]) -> Schema:
    return {
        "properties": {name: _one_of(by_name[name], wanted) for name, wanted in condition.items()},
        "required": list(condition),
    }


def _one_of(field: FieldView, wanted: list[str]) -> Schema:
    if field.type == "yes_no":
        return {"enum": [value == "yes" for value in wanted]}
    if field.type == "choices":
        return {"contains": {"enum": wanted}}
    return {"enum": wanted}


def _property(field: FieldView) -> Schema:
    schema: Schema = {"title": field.label["nb"], **_value(field)}
    if field.help:
        schema["description"] = field.help["nb"]
    if field.touches:
        schema["readOnly"] = True
    return schema


def _value(field: FieldView) -> Schema:
    return VALUES[field.type](field)


def _text(field: FieldView) -> Schema:
    return {"type": "string", "minLength": 1, "maxLength": field.max_length}


def _number(field: FieldView) -> Schema:
    limits = {"minimum": field.minimum, "maximum": field.maximum}
    stated = {name: limit for name, limit in limits.items() if limit is not None}
    return {"type": "integer" if field.whole else "number", **stated}


def _rows(field: FieldView) -> Schema:
    """Return the schema of a repeating group, whose columns have no conditions."""
    return {
        "type": "array",
        "minItems": field.fewest or 1,
        "maxItems": field.most or MAX_ITEMS,
        "items": {
            "type": "object",
            "additionalProperties": False,
            "minProperties": 1,
            "properties": {column.name: _property(column) for column in field.columns},
            "required": [column.name for column in field.columns if column.required],
        },
    }


def _chosen(field: FieldView) -> Schema:
    return {"enum": [choice.value for choice in field.choices]}


VALUES: dict[FieldType, Callable[[FieldView], Schema]] = {
    "text": _text,
    "long_text": _text,
    "number": _number,
    "date": lambda _: {"type": "string", "format": "date"},
    "yes_no": lambda _: {"type": "boolean"},
    "choice": _chosen,
    "choices": lambda field: {
        "type": "array",
        "minItems": 1,
        "uniqueItems": True,
        "items": _chosen(field),
    },
    "properties": lambda _: {
        "type": "array",
        "minItems": 1,
        "maxItems": MAX_ITEMS,
        "items": Property.model_json_schema(),
    },
    "attachment": lambda _: {
        "type": "array",
        "minItems": 1,
        "maxItems": MOST_FILES,
        "items": {"type": "string", "pattern": "^[0-9A-Za-z_-]{1,64}$"},
    },
    "orgnr": lambda _: {"type": "string", "pattern": "^[0-9]{9}$"},
    "email": lambda _: {
        "type": "string",
        "format": "email",
        "maxLength": 254,
        "pattern": r"^[^@\s\0]{1,64}@[^@\s\0]+\.[^@\s\0]{2,}$",
    },
    "mobile": lambda _: {"type": "string", "pattern": "^\\+[0-9]{8,15}$"},
    "rows": _rows,
    "case": lambda _: {"type": "string", "pattern": CASE_NUMBER},
    "line": lambda _: drawing_schema(MIN_LINE_VERTICES),
    "area": lambda _: drawing_schema(MIN_AREA_VERTICES),
}
