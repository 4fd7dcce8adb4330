"""The API reference, its subsets of the description, and the explanations of problem codes."""

from __future__ import annotations

import pytest
from fastapi import FastAPI
from httpx import AsyncClient
from lxml import html

from gateway.features.reference import views
from gateway.platform.api.description import ADDRESS, openapi
from gateway.platform.api.problem_codes import explanations, read_fixes
from gateway.platform.api.subsets import references, subset_of

pytestmark = pytest.mark.anyio
BROWSER = {"Accept": "text/html,application/xhtml+xml,*/*;q=0.8"}


async def main_of(client: AsyncClient, path: str) -> html.HtmlElement:
    answer = await client.get(path)
    assert answer.status_code == 200, path
    return html.fromstring(answer.text).find(".//main")


async def test_a_firms_description_has_no_staff_operation_and_no_loose_reference(
    client: AsyncClient,
) -> None:
    whole, firms, keys = [
        (await client.get(ADDRESS + query)).json() for query in ("", "?for=firms", "?for=firm-keys")
    ]
    assert "/api/v1/operator/journal" in whole["paths"]
    assert [path for path in firms["paths"] if "/operator/" in path] == []
    assert set(keys["paths"]) < set(firms["paths"])
    assert {"/api/v1/cases", "/api/v1/catalogue"} <= set(keys["paths"])
    assert "/api/v1/sessions" not in keys["paths"]
    for subset in (firms, keys):
        assert set(references(subset)) == set(subset["components"]["schemas"])
    assert (await client.get(f"{ADDRESS}?for=anyone")).status_code == 404


async def test_each_portal_lists_its_own_operations(
    client: AsyncClient, staff_client: AsyncClient
) -> None:
    found = [
        (await main_of(each, "/utviklere?q=operator/journal.csv")).text_content()
        for each in (client, staff_client)
    ]
    assert ["Export journal entries as CSV" in text for text in found] == [False, True]
    assert (await client.get("/utviklere/operasjoner/operator-journal")).status_code == 404


async def test_a_reader_follows_links_from_an_operation_to_its_types(client: AsyncClient) -> None:
    [link] = (await main_of(client, "/utviklere")).xpath('.//a[contains(@href, "#create_case")]')
    [operation] = (await main_of(client, link.get("href"))).xpath(
        './/section[h2/@id="create_case"]'
    )
    text = " ".join(operation.text_content().split())
    assert all(each in text for each in ("POST /api/v1/cases", "cases:write", "type påkrevd"))
    [response] = operation.xpath('.//p/span/a[starts-with(@href, "/utviklere/typer/")]')
    assert "case_id" in (await main_of(client, response.get("href"))).text_content()


async def test_every_operation_and_schema_can_be_arranged(app: FastAPI) -> None:
    document = subset_of(openapi(app), "staff")
    groups = views.groups_of(document, "x-utility-key-scope")
    assert len({views.slug_of(tag) for tag in groups}) == len(groups)
    assert sum(map(len, groups.values())) == sum(map(len, document["paths"].values()))
    for schema in document["components"]["schemas"].values():
        assert views.fields_of(document, schema) or views.type_of(schema)


async def test_a_problem_link_explains_cause_and_fix_to_programs_and_browsers(
    client: AsyncClient,
) -> None:
    link = (await client.get("/api/v1/cases")).json()["type"]
    explained = (await client.get(link)).json()
    assert (explained["status"], "Bearer" in explained["fix"]) == (401, True)
    redirect = await client.get(link, headers=BROWSER)
    page = (await main_of(client, redirect.headers["Location"])).text_content()
    assert explained["cause"].replace("`", "") in page
    assert (await client.get("/utviklere/feil/Unknown")).status_code == 404


async def test_every_code_has_a_cause_and_no_advice_is_stale(app: FastAPI) -> None:
    assert [code for code, each in explanations().items() if not each.cause] == []
    assert set(read_fixes()["codes"]) <= set(explanations())
    paths = {
        f"{method.upper()} {path.removeprefix('/api/v1')}"
        for path, methods in openapi(app)["paths"].items()
        for method in methods
    }
    named = [
        code.partition("?")[0]
        for advice in read_fixes()["codes"].values()
        for code in advice.split("`")[1::2]
        if code.startswith(("GET ", "POST ", "PATCH "))
    ]
    assert named
    assert set(named) - paths == set()


async def test_an_unknown_schema_has_no_page(client):
    assert (await client.get("/utviklere/typer/Ukjent")).status_code == 404
