"""The column mapping of imports, in the API and in the portal's form."""

from __future__ import annotations

import re
from random import Random

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.legacy_cases import GetLegacyColumns, StageLegacyCases
from services.cases.contract.types.legacy_cases import StagedRows
from services.chassis.messages.tables import ColumnSpec, TableOptions
from services.identity.contract.operations.firm_import import ImportFirms
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.imports.test_import_pages import ADMINISTRATOR, FIRMS
from tests.unit.gateway.people import REGISTRAR, by_cookie, by_token

pytestmark = pytest.mark.anyio
API = "/api/v1/operator/firms/import"
FILE = "Liste\norgnr;navn;kommune;Poststed\n311153056;Rør AS;Fjordby;Nesbukt\n".encode()
SHOWN = {"header_line": "2", "encoding": "utf-8", "column.municipality": "3"}


@pytest.fixture(autouse=True)
def registrar(bus: Bus) -> None:
    bus.open_session("staff", REGISTRAR, "operator")
    bus.answer(ImportFirms, FIRMS)


async def test_the_api_reports_and_changes_the_mapping(staff_client: AsyncClient, bus: Bus) -> None:
    detected, chosen = [
        (await staff_client.post(address, content=FILE, headers=by_token("staff"))).json()["layout"]
        for address in (API, f"{API}?column=municipality:4")
    ]
    assert (detected["header_line"], detected["mapping"]["municipality"]) == (2, 3)
    assert detected["columns"][3] == {"number": 4, "header": "Poststed", "example": "Nesbukt"}
    assert chosen["mapping"]["municipality"] == 4
    assert bus.of(ImportFirms)[1].request.options.mapping == {"municipality": 4}


async def test_a_refusal_names_the_missing_columns(staff_client: AsyncClient, bus: Bus) -> None:
    facts = {"why": "columns", "missing": ["phone", "post"]}
    bus.answer(ImportFirms, RemoteRefusal("UnreadableFile", "invalid", facts))
    problem = (await staff_client.post(API, content=FILE, headers=by_token("staff"))).json()
    assert "ingen kolonne for: Telefon, E-post." in problem["detail"]
    assert problem["facts"]["missing"] == ["phone", "post"]


@pytest.mark.parametrize(
    ("changed", "dry_run", "options"),
    [
        ({}, False, {"header_line": 2, "mapping": {"municipality": 3}}),
        ({"column.municipality": "4"}, True, {"header_line": 2, "mapping": {"municipality": 4}}),
        ({"header_line": "1"}, True, {"header_line": 1}),
    ],
)
async def test_changed_import_option_triggers_a_new_dry_run(
    staff_client: AsyncClient,
    bus: Bus,
    changed: dict[str, str],
    options: dict[str, object],
    *,
    dry_run: bool,
) -> None:
    form = {**SHOWN, **{f"shown.{name}": value for name, value in SHOWN.items()}, **changed}
    await staff_client.post(
        "/foretak/import",
        data={**form, "go": "run"},
        files={"file": ("a.csv", FILE)},
        headers=by_cookie("staff"),
    )
    (sent,) = bus.of(ImportFirms)
    assert sent.request.dry_run is dry_run
    assert sent.request.options == TableOptions.model_validate({"encoding": "utf-8", **options})


async def test_the_form_carries_a_file_of_the_largest_size(
    staff_client: AsyncClient, bus: Bus
) -> None:
    noise = Random(1)
    content = FILE + b"".join(noise.randbytes(500).hex().encode() + b"\n" for _ in range(1040))
    headers = by_cookie("staff")
    page = await staff_client.post(
        "/foretak/import", files={"file": ("a.csv", content)}, headers=headers
    )
    kept = [("kept", (None, part)) for part in re.findall('name="kept" value="(.*?)"', page.text)]
    await staff_client.post("/foretak/import", files=kept, headers=headers)
    first, second = bus.of(ImportFirms)
    assert (len(kept), second.request.content) == (2, first.request.content)


async def test_the_api_stages_a_legacy_file_unless_it_is_a_dry_run(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("staff", ADMINISTRATOR, "operator")
    bus.answer(GetLegacyColumns, ColumnSpec(headers={"number": ["sak"]}, required=["number"]))
    bus.answer(StageLegacyCases, StagedRows(new=2, changed=0, unchanged=0, without_number=[]))

    async def post(query: str) -> dict[str, object]:
        address, content = f"/api/v1/operator/imports/file?{query}", b"Id;Nr\n1;A\n\n2;B"
        return dict(
            (await staff_client.post(address, content=content, headers=by_token("staff"))).json()
        )

    assert "Saksnummer" in str((await post(""))["detail"])
    assert "ugyldig" in str((await post("column=number:3"))["detail"])
    assert (await post("column=number:2"))["mapping"] == {"number": 2}
    assert bus.of(StageLegacyCases) == []
    assert (await post("column=number:2&dry_run=false"))["new"] == 2
    (sent,) = bus.of(StageLegacyCases)
    assert (sent.request.rows, sent.request.lines) == ([["A"], ["B"]], [2, 4])
