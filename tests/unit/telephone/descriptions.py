"""Validate HTTP exchanges against a vendor's OpenAPI 3.0 description."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

import requests
from jsonschema import Draft4Validator

FORM, JSON = "application/x-www-form-urlencoded", "application/json"
MISSPELT = {"message", "details"}
"""Vonage's description requires these properties, but defines them nowhere."""


class Description:
    """A vendor's OpenAPI file, with methods that return the violations they find."""

    def __init__(self, file: Path) -> None:
        self.document = _as_json_schema(json.loads(file.read_text()))
        self._base = urlsplit(self.document["servers"][0]["url"]).path

    def operation(self, method: str, url: str) -> Any:
        """Return the operation that serves the URL, or None."""
        for template, item in self.document["paths"].items():
            pattern = re.sub(r"\\{\w+\\}", "[^/]+", re.escape((self._base + template).rstrip("/")))
            if re.fullmatch(pattern, urlsplit(url).path) and method.lower() in item:
                return item[method.lower()]
        return None

    def check(self, schema: Any, value: Any) -> list[str]:
        """Validate a value. A property that the schema does not list is a violation too."""
        validator = Draft4Validator({**schema, "components": self.document["components"]})
        found = [f"{error.json_path}: {error.message}" for error in validator.iter_errors(value)]
        if known := self._resolved(schema).get("properties"):
            found += [f"unknown property {name}" for name in value if name not in known]
        return found

    def check_exchange(self, operation: Any, response: requests.Response) -> list[str]:
        """Validate a request and, if its status is described, the response."""
        request = response.request
        known = {self._resolved(each)["name"] for each in operation.get("parameters", [])}
        query = parse_qs(urlsplit(str(request.url)).query)
        found = [f"unknown parameter {name}" for name in query if name not in known]
        if request.body:
            content = operation["requestBody"]["content"]
            schema = content[request.headers["Content-Type"]]["schema"]
            body = _form(schema, request.body) if FORM in content else json.loads(request.body)
            found += self.check(schema, body)
        described = operation["responses"].get(str(response.status_code))
        if described is None and response.ok:
            found.append(f"undescribed status {response.status_code}")
        elif described and "content" in described:
            found += self.check(described["content"][JSON]["schema"], response.json())
        return found

    def _resolved(self, node: Any) -> Any:
        if "$ref" not in node:
            return node
        _, section, kind, name = node["$ref"].split("/")
        return self.document[section][kind][name]


def _form(schema: Any, body: Any) -> dict[str, Any]:
    """Give form fields the types that the schema has for them."""
    typed: dict[str, Any] = {}
    for name, values in parse_qs(body).items():
        kind = schema["properties"].get(name, {}).get("type")
        if kind == "array":
            typed[name] = values
        else:
            typed[name] = json.loads(values[0]) if kind in {"integer", "boolean"} else values[0]
    return typed


def _as_json_schema(node: Any) -> Any:
    """Translate `nullable`, and read `oneOf` as `anyOf`, since Vonage's alternatives overlap."""
    if isinstance(node, list):
        return [_as_json_schema(each) for each in node]
    if not isinstance(node, dict):
        return node
    made = {"anyOf" if key == "oneOf" else key: _as_json_schema(node[key]) for key in node}
    if made.get("nullable") is True and "type" in made:
        made["type"] = [made["type"], "null"]
        if "enum" in made:
            made["enum"].append(None)
    if isinstance(made.get("required"), list):
        made["required"] = [name for name in made["required"] if name not in MISSPELT]
    return made
