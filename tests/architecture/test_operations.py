"""Every request in a contract is implemented once and exposed."""

from __future__ import annotations

import pytest

from services.chassis.messages import snake_case
from tests.architecture.checks import meanings
from tests.architecture.checks.sources import ROOT, SERVICES, python
from tests.architecture.services_map import (
    answered_by_chassis,
    exposed_by,
    requests_of,
)
from tests.architecture.verdict import none_of

EVERY_SERVICE_HAS = (
    "README.md",
    "__init__.py",
    "contract/__init__.py",
    "contract/errors.py",
    "service.py",
)
MODULE_OR_PACKAGE = ("contract/events", "contract/operations")
EVERY_SERVICE_ANSWERS = {"canary", "list_parked", "replay_parked"}


@pytest.mark.parametrize("service", SERVICES)
def test_every_service_has_the_same_skeleton(service: str) -> None:
    home = ROOT / "services" / service
    none_of(f"{service}: no {name}" for name in EVERY_SERVICE_HAS if not (home / name).exists())
    for name in MODULE_OR_PACKAGE:
        assert (home / f"{name}.py").exists() or (home / name / "__init__.py").exists(), name
    assert requests_of(service).keys() >= EVERY_SERVICE_ANSWERS


@pytest.mark.parametrize("service", SERVICES)
def test_every_request_has_one_operation_of_its_name(service: str) -> None:
    own = [each for each in python(f"services/{service}") if "/operations" in each.path]
    done = meanings.operations_in(own)
    done |= answered_by_chassis(service)
    none_of(meanings.unmatched(requests_of(service), done, exposed_by(service)))


@pytest.mark.parametrize("service", SERVICES)
def test_the_root_holds_only_the_service_its_settings_and_entry_points(service: str) -> None:
    modules = {file.stem for file in (ROOT / "services" / service).glob("*.py")}
    assert modules <= {"__init__", "service", "settings", "set_up", "bring_files", "export_archive"}


def test_mismatches_are_found() -> None:
    requests = {"submit_case": "SubmitCase", "get_case": "GetCase", "decide_case": "DecideCase"}
    operations = {"submit_case": "GetCase", "get_case": "GetCase", "steal_case": "StealCase"}
    assert meanings.unmatched(requests, operations, ["submit_case", "submit_case", "get_case"]) == [
        "decide_case: asked for in the contract, no operation",
        "decide_case: not in the table of contents",
        "steal_case: an operation no contract asks for",
        "submit_case: exposed twice",
        "submit_case: takes GetCase, not SubmitCase",
    ]


def test_requests_are_named_as_their_operations() -> None:
    for service in SERVICES:
        assert all(snake_case(name) == op for op, name in requests_of(service).items())
