"""User and firm imports start with a dry run."""

from __future__ import annotations

from base64 import b64encode
from typing import Any

import pytest
from httpx import AsyncClient

from gateway.features.imports import file_import
from gateway.platform.rpc import RemoteRefusal
from services.chassis.messages import Actor
from services.identity.contract.operations.firm_import import ImportFirms
from services.identity.contract.operations.user_import import ImportUsers
from services.identity.contract.types.firm_import import FirmImportLine, FirmImportReport
from services.identity.contract.types.user_import import ImportLine, ImportReport
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import REGISTRAR, SIGRID, by_cookie

pytestmark = pytest.mark.anyio
ADMINISTRATOR = SIGRID.model_copy(update={"roles": frozenset({"administrator"})})
FIRMS = FirmImportReport(
    dry_run=True, lines=[FirmImportLine(line=2, name="Rør AS", outcome="new")], counts={"new": 1}
)
PEOPLE = ImportReport(
    dry_run=True,
    lines=[ImportLine(line=2, email="kari@firma.example", outcome="new")],
    counts={"new": 1},
)


@pytest.mark.parametrize(
    ("address", "who", "answer"),
    [
        ("/brukere/import", ADMINISTRATOR, (ImportUsers, PEOPLE)),
        ("/foretak/import", REGISTRAR, (ImportFirms, FIRMS)),
    ],
)
async def test_import_starts_with_a_dry_run(
    staff_client: AsyncClient, bus: Bus, address: str, who: Actor, answer: tuple[Any, Any]
) -> None:
    bus.open_session("staff", who, "operator")
    bus.answer(*answer)
    signed = by_cookie("staff")
    assert 'name="file"' in (await staff_client.get(address, headers=signed)).text
    sent = {"go": "try", "kept": b64encode(b"orgnr;navn").decode()}
    tried = (await staff_client.post(address, headers=signed, data=sent)).text
    assert "<td data-label" in tried
    assert 'value="run"' in tried
    empty = await staff_client.post(address, headers=signed, data={"go": "try"})
    assert (empty.status_code, len(bus.of(answer[0]))) == (422, 1)


async def test_oversized_file_is_refused_with_a_message(
    staff_client: AsyncClient, bus: Bus, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(file_import, "MEBIBYTE", 10)
    bus.open_session("staff", REGISTRAR, "operator")
    file = {"file": ("foretak.csv", b"orgnr;navn;e-post", "text/csv")}
    refused = await staff_client.post("/foretak/import", headers=by_cookie("staff"), files=file)
    assert (refused.status_code, bus.of(ImportFirms)) == (413, [])
    assert "for stort" in refused.text


@pytest.mark.parametrize("path", ["imports/file", "meters/import"])
async def test_an_empty_file_is_reported_as_missing(as_staff, path):
    [error] = (await as_staff.post(f"/api/v1/operator/{path}")).json()["errors"]
    assert (error["field"], error["code"]) == ("file", "missing")


async def test_an_outage_is_not_blamed_on_the_file(as_staff, bus):
    bus.answer(ImportFirms, RemoteRefusal("OutOfService", "unavailable"))
    answer = await as_staff.post("/api/v1/operator/firms/import", content=b"orgnr;navn")
    assert answer.json()["code"] == "OutOfService"
