"""Every error has a message in all three languages."""

from __future__ import annotations

import importlib
import re
from collections.abc import Iterator
from typing import Any, get_args

import pytest
from pydantic import ValidationError

from deploy.local.paths import ROOT
from gateway.platform.texts import texts
from services.chassis.i18n import LANGUAGES, Language
from services.chassis.messages import Kind, Refusal, Request
from services.chassis.messages.contracts import declared_in, modules_of

CONTRACTS = ("identity", "cases", "documents", "notify")
NONSENSE: tuple[Any, ...] = (
    None, "", "x", "\ud800", "x" * 30_000, -1, 10**30, 1.5, float("nan"), True, [], {}, [None],
    ["x"] * 300, {"x": None}, "2023-13-01", "2023-01-01", "2023-01-01T10:00:00",
)  # fmt: skip


def refusals() -> Iterator[str]:
    """Yield the name of every domain error class."""
    for name in CONTRACTS:  # importing the modules registers their error classes
        list(modules_of(f"services.{name}.contract"))
    for module in (
        "gateway.platform.refusals",
        "services.chassis.messages.refusal",
        "services.chassis.db.inbox",
        "services.chassis.db.parked_events",
    ):
        importlib.import_module(module)
    waiting = [Refusal]
    while waiting:
        for refusal in waiting.pop().__subclasses__():
            waiting.append(refusal)
            if refusal.__name__ != "GatewayRefusal" and not refusal.__module__.startswith("tests."):
                yield refusal.__name__


def test_error_translations_are_consistent() -> None:
    assert [line for line in texts().problems() if "refusal" in line or "field" in line] == []


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_domain_error_has_a_message(language: Language) -> None:
    missing = [code for code in refusals() if not texts().has(f"refusal.{code}", language)]
    assert missing == []


def test_no_error_message_is_unused() -> None:
    known = set(refusals())
    prefix = "refusal."
    keys = texts().keys("nb")
    left = {key.removeprefix(prefix) for key in keys if key.startswith(prefix)} - known
    assert left == set()


def test_every_error_kind_has_a_message() -> None:
    for kind in get_args(Kind):
        assert texts().has(f"refusal_kind.{kind}")


def test_every_contract_field_error_has_a_message() -> None:
    found: set[str] = set()
    for request in requests():
        for nonsense in NONSENSE:
            body = dict.fromkeys(request.model_fields, nonsense) | {"surplus": 1}
            try:
                request.model_validate(body)
            except ValidationError as problem:
                found |= {error["type"] for error in problem.errors(include_url=False)}
    assert {"extra_forbidden", "literal_error", "string_too_long"} <= found
    assert sorted(code for code in found if not texts().has(f"field.{code}")) == []


def test_every_field_error_in_the_source_has_a_message() -> None:
    files = [file for folder in ("services", "gateway") for file in (ROOT / folder).rglob("*.py")]
    raised = re.compile(r'FieldError\([^()]*?code="(\w+)"')
    found = {code for file in files for code in raised.findall(file.read_text())}
    assert "cursor_invalid" in found
    assert sorted(code for code in found if not texts().has(f"field.{code}")) == []


def requests() -> Iterator[type[Request[Any]]]:
    """Yield every request class of the four service contracts."""
    for service in CONTRACTS:
        yield from declared_in(f"services.{service}.contract.operations", Request)
