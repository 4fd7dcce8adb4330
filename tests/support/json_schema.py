"""An independent validator for the JSON Schema (draft 2020-12) subset in use.

It covers the keywords of case types and the API. An unknown keyword raises an error, so that none
is silently ignored.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import date, datetime
from typing import Any

Schema = dict[str, Any] | bool
TYPES: dict[str, tuple[type, ...]] = {
    "object": (dict,),
    "array": (list,),
    "string": (str,),
    "boolean": (bool,),
    "integer": (int,),
    "number": (int, float),
    "null": (type(None),),
}
SAYS_NOTHING = {
    *("$schema", "title", "description", "default", "examples", "deprecated", "readOnly"),
    *("x-rules", "then", "else", "format"),
}


def accepts(schema: Schema, value: Any) -> bool:
    """True when the value satisfies every keyword of the schema."""
    if isinstance(schema, bool):
        return schema
    return all(
        keyword in SAYS_NOTHING or KEYWORDS[keyword](output, value, schema)
        for keyword, output in schema.items()
    ) and _format(schema.get("format"), value)


def _format(output: Any, value: Any) -> bool:
    if output not in ("date", "date-time") or not isinstance(value, str):
        return True
    try:
        if output == "date-time":
            return datetime.fromisoformat(value).tzinfo is not None
        return date.fromisoformat(value).isoformat() == value
    except ValueError:
        return False


def _type(text: str, value: Any, _: Schema) -> bool:
    if isinstance(value, bool) and text != "boolean":
        return False
    return isinstance(value, TYPES[text])


def _properties(fields: dict[str, Schema], value: Any, _: Schema) -> bool:
    return not isinstance(value, dict) or all(
        accepts(schema, value[name]) for name, schema in fields.items() if name in value
    )


def _additional(output: Schema, value: Any, schema: Any) -> bool:
    if not isinstance(value, dict):
        return True
    others = set(value) - set(schema.get("properties", {}))
    return all(accepts(output, value[name]) for name in others)


def _conditional(output: Schema, value: Any, schema: Any) -> bool:
    branch = "then" if accepts(output, value) else "else"
    return accepts(schema.get(branch, True), value)


def _about(kind: type, holds: Callable[[Any, Any], bool]) -> Callable[[Any, Any, Schema], bool]:
    """Build a keyword check that applies to one type and accepts all other types."""
    return lambda said, value, _: not isinstance(value, kind) or holds(said, value)


KEYWORDS: dict[str, Callable[[Any, Any, Any], bool]] = {
    "type": _type,
    "enum": lambda said, value, _: any(type(v) is type(value) and v == value for v in said),
    "properties": _properties,
    "additionalProperties": _additional,
    "propertyNames": _about(dict, lambda said, value: all(accepts(said, name) for name in value)),
    "const": lambda said, value, _: type(said) is type(value) and said == value,
    "required": _about(dict, lambda said, value: set(said) <= set(value)),
    "minProperties": _about(dict, lambda said, value: len(value) >= said),
    "allOf": lambda said, value, _: all(accepts(schema, value) for schema in said),
    "anyOf": lambda said, value, _: any(accepts(schema, value) for schema in said),
    "if": _conditional,
    "prefixItems": _about(list, lambda said, value: all(map(accepts, said, value, strict=False))),
    "items": _about(list, lambda said, value: all(accepts(said, part) for part in value)),
    "contains": _about(list, lambda said, value: any(accepts(said, part) for part in value)),
    "minItems": _about(list, lambda said, value: len(value) >= said),
    "maxItems": _about(list, lambda said, value: len(value) <= said),
    "uniqueItems": _about(
        list, lambda said, value: not said or len({*map(repr, value)}) == len(value)
    ),
    "minLength": _about(str, lambda said, value: len(value) >= said),
    "maxLength": _about(str, lambda said, value: len(value) <= said),
    "pattern": _about(str, lambda said, value: re.search(said, value) is not None),
    "minimum": _about((int, float), lambda said, value: value >= said),  # type: ignore[arg-type]  # isinstance takes both
    "maximum": _about((int, float), lambda said, value: value <= said),  # type: ignore[arg-type]  # as above
}
