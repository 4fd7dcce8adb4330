"""Validate API responses against the OpenAPI document."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import httpx

from tests.support.json_schema import accepts

PROBLEM = "application/problem+json"
SCHEMAS = "#/components/schemas/"


class Described:
    """The operations of an OpenAPI document, with references resolved."""

    def __init__(self, document: dict[str, Any]) -> None:
        schemas = document["components"]["schemas"]
        for part in list(_parts(document)):
            while isinstance(part.get("$ref"), str):
                part.update(schemas[part.pop("$ref").removeprefix(SCHEMAS)])
        self._problem = schemas["ProblemDocument"]
        self._operations = [
            (method, re.compile(re.sub(r"{\w+}", "[^/]+", path)), operation["responses"])
            for path, methods in sorted(document["paths"].items(), key=lambda each: "{" in each[0])
            for method, operation in methods.items()
        ]

    def faults(self, answer: httpx.Response) -> list[str]:
        """Return the ways in which a response deviates from the document; empty if it conforms."""
        request = answer.request
        where = f"{request.method} {request.url.path} {answer.status_code}"
        media_type = answer.headers.get("content-type", "").partition(";")[0]
        if media_type == PROBLEM:
            return [] if accepts(self._problem, answer.json()) else [f"{where}: no whole problem"]
        responses = self._responses(request.method.lower(), request.url.path)
        if str(answer.status_code) not in responses:
            return [f"{where}: not described"]
        content = responses[str(answer.status_code)].get("content", {})
        if not content:
            return [f"{where}: has a body"] if answer.content else []
        if media_type not in content:
            return (
                [] if "*/*" in content else [f"{where}: is {media_type}, not {', '.join(content)}"]
            )
        schema = content[media_type].get("schema", {})
        if media_type != "application/json" or accepts(schema, answer.json()):
            return []
        return [f"{where}: other than its schema: {answer.text[:500]}"]

    def _responses(self, method: str, path: str) -> dict[str, Any]:
        for its_method, its_path, responses in self._operations:
            if its_method == method and its_path.fullmatch(path):
                return responses
        return {}


def _parts(node: Any) -> Iterator[dict[str, Any]]:
    if isinstance(node, dict):
        yield node
    inner = node.values() if isinstance(node, dict) else node if isinstance(node, list) else ()
    for each in inner:
        yield from _parts(each)
