"""The public interface is backward compatible with every release; see docs/compatibility.md."""

from __future__ import annotations

from functools import cache
from pkgutil import resolve_name
from typing import Any

import pytest
from fastapi import FastAPI

from gateway.platform.api.description import openapi
from gateway.routes import add_routes
from services.notify.contract.types.emergencies import FoundPlace
from tests.architecture.checks.sources import ROOT
from tests.architecture.verdict import none_of
from tests.releases.compare import breaks
from tests.releases.http_interface import from_openapi
from tests.releases.interface import interface
from tests.releases.snapshot import FOLDER, Snapshot, dumps, loads, recorded
from tests.releases.source import RELEASES

KNOWN_BREAKS = {
    "94db7612": {
        "address GET /metrics: removed",
        "problem NotForYou: removed",
        "problem NotYourTask: removed",
        "problem WrongRole: removed",
        "setting VIRUS_SCANNER: newly required",
    }
}
"""Accepted breaking changes that predate this test. docs/compatibility.md gives the reasons."""


@cache
def current() -> Snapshot:
    return interface(ROOT)


@pytest.mark.parametrize("release", RELEASES)
def test_released_interfaces_are_still_supported(release: str) -> None:
    found, known = set(breaks(recorded(release), current())), KNOWN_BREAKS.get(release, set())
    none_of(sorted(found - known))
    assert known <= found, "no longer broken: remove it from KNOWN_BREAKS"


def test_every_release_has_a_snapshot_and_is_documented() -> None:
    assert sorted(file.stem for file in FOLDER.iterdir()) == sorted(RELEASES)
    page = (ROOT / "docs/compatibility.md").read_text("utf-8")
    none_of(f"{release} is not listed" for release in RELEASES if release not in page)


def test_snapshot_round_trips_through_its_text_format() -> None:
    assert loads(dumps(current())) == current()


def test_field_removed_from_the_openapi_document_is_detected() -> None:
    app = FastAPI()
    add_routes(app)
    document: dict[str, Any] = openapi(app)
    before = from_openapi(document)
    del document["components"]["schemas"]["FirmRef"]["properties"]["orgnr"]
    assert breaks(before, from_openapi(document)) == ["schema FirmRef: orgnr removed"]


RELEASE = """\
class services.cases.contract.GetCase: case_id! part='form|'letters
event cases.case_received.v1:
make up:
metric rpc_calls: operation outcome
migration cases_0001_tables: 0123abcd
module services.cases.contract: GetCase
request cases.get_case:
route GET /cases: query.limit=integer query.sort='due|'updated returns.200=@Page
route POST /cases: body body.json=@NewCase returns.201=@Row
schema Firm: name!=string parent=@Firm|null
schema NewCase: kinds=[]'sewer|[]'water title=null|string type!=string
schema Page: items!=[]@Row
schema Row: firm!=@Firm number!=string status!='draft|'received
setting PORT: value
"""


def after(old: str, new: str) -> list[str]:
    """Return the breaking changes detected when `old` is replaced with `new` in `RELEASE`."""
    assert old in RELEASE
    return breaks(loads(RELEASE), loads(RELEASE.replace(old, new)))


@pytest.mark.parametrize(
    ("old", "new", "found"),
    [
        ("GET /cases", "GET /files", "route GET /cases: removed"),
        ("query.limit=integer ", "", "route GET /cases: query.limit removed"),
        ("query.limit=", "query.limit!=", "route GET /cases: query.limit newly required"),
        ("'due|", "", "route GET /cases: query.sort no longer accepts 'due"),
        ("returns.201", "returns.200", "route POST /cases: returns.201 removed"),
        ("body ", "body! ", "route POST /cases: body newly required"),
        ("number!=string ", "", "schema Row: number removed"),
        ("name!=string ", "", "schema Firm: name removed"),
        ("number!=", "number=", "schema Row: number no longer always returned"),
        ("number!=string", "number!=null|string", "schema Row: number may now be null"),
        ("[]'sewer|", "", "schema NewCase: kinds no longer accepts []'sewer"),
        ("title=null|", "title=", "schema NewCase: title no longer accepts null"),
        ("type!=string", "type!=string zone!=string", "schema NewCase: zone newly required"),
        ("PORT", "HTTP_PORT", "setting PORT: removed"),
        ("PORT: value", "PORT: value\nsetting KEY: value!", "setting KEY: newly required"),
        ("contract.GetCase", "contract.Get", "class services.cases.contract.GetCase: removed"),
        ("case_id! ", "", "class services.cases.contract.GetCase: case_id removed"),
        ("'form|", "", "class services.cases.contract.GetCase: part no longer accepts 'form"),
        (": GetCase", ": Get", "module services.cases.contract: GetCase removed"),
        ("get_case", "read_case", "request cases.get_case: removed"),
        ("received.v1", "received.v2", "event cases.case_received.v1: removed"),
        ("0123abcd", "4567abcd", "migration cases_0001_tables: edited"),
        ("make up", "make start", "make up: removed"),
        (" outcome", "", "metric rpc_calls: outcome removed"),
    ],
)
def test_a_break_is_found(old: str, new: str, found: str) -> None:
    assert after(old, new) == [found]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Firm", "Company"),
        ("number!=string", "number!=string zone!=string"),
        ("'draft|", "'closed|'draft|"),
        ("type!=string", "type=string zone=string"),
        ("'due|'updated", "string"),
        ("make up:", "make up:\nmake down:\nmigration cases_0002_zones: 89abcdef"),
    ],
)
def test_a_compatible_change_passes(old: str, new: str) -> None:
    assert after(old, new) == []


def test_released_names_that_no_snapshot_lists_still_work() -> None:
    types = "services.cases.contract.types"
    assert resolve_name(f"{types}.catalogue:Fee") is resolve_name(f"{types}.fees:Fee")
    assert FoundPlace(address="Storgata 1").says_something().address == "Storgata 1"
