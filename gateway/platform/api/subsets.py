"""Parts of the OpenAPI description: the operations for one kind of client, and their schemas."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Literal

Json = dict[str, Any]
Subset = Literal["firms", "staff", "firm-keys", "utility-keys"]
_CATALOGUE_TAG = "catalogue"


def _for_firms(operation: Json) -> bool:
    return operation.get("x-portal") != "operator"


def _for_staff(operation: Json) -> bool:
    return operation.get("x-portal") != "contractor"


def _for_keys(operation: Json, scope_key: str) -> bool:
    """Include the public catalogue, which describes the forms that a program fills in."""
    is_catalogue = operation["x-audience"] == "public" and _CATALOGUE_TAG in operation["tags"]
    return scope_key in operation or is_catalogue


_INCLUDES: dict[Subset, Callable[[Json], bool]] = {
    "firms": _for_firms,
    "staff": _for_staff,
    "firm-keys": lambda operation: _for_keys(operation, "x-key-scope"),
    "utility-keys": lambda operation: _for_keys(operation, "x-utility-key-scope"),
}


def subset_of(document: Json, subset: Subset) -> Json:
    """Return a description with the subset's operations and only the schemas that they use."""
    paths = {
        path: included
        for path, methods in document["paths"].items()
        if (included := {m: each for m, each in methods.items() if _INCLUDES[subset](each)})
    }
    schemas = document["components"]["schemas"]
    used: set[str] = set()
    waiting = set(references(paths))
    while waiting:
        used |= waiting
        waiting = {name for each in waiting for name in references(schemas[each])} - used
    kept = {name: schema for name, schema in schemas.items() if name in used}
    return {**document, "paths": paths, "components": {**document["components"], "schemas": kept}}


def references(value: Any) -> Iterator[str]:
    """Yield the name of every schema that the JSON value refers to directly."""
    if isinstance(value, dict):
        if isinstance(target := value.get("$ref"), str):
            yield target.rpartition("/")[2]
        value = list(value.values())
    if isinstance(value, list):
        for each in value:
            yield from references(each)
