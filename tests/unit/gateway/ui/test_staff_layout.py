"""The staff layout, and the menu that each role gets."""

from __future__ import annotations

import re
from typing import get_args

import pytest
from httpx import AsyncClient

from gateway.ui.navigation import ENTRIES, MAX_IN_BAR, menu_for
from services.chassis.messages import Actor
from services.identity.contract.types.enums import StaffRole
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio


def staff(*roles: str) -> Actor:
    return SIGRID.model_copy(update={"roles": frozenset(roles)})


async def page_for(client: AsyncClient, bus: Bus, *roles: str) -> str:
    bus.open_session("staff", staff(*roles), "operator")
    return (await client.get("/administrasjon", headers=by_cookie("staff"))).text


@pytest.mark.parametrize(
    ("role", "wanted", "unwanted"),
    [
        ("caseworker", {"/", "/dokumentasjon"}, {"/nyheter", "/administrasjon"}),
        ("zone_operator", {"/dagens-jobber", "/bestillinger"}, {"/nyheter", "/administrasjon"}),
        ("duty_officer", {"/hendelser", "/vaktplan"}, {"/nyheter", "/administrasjon"}),
        ("archivist", {"/i-dag", "/journal"}, {"/nyheter", "/administrasjon"}),
        ("auditor", {"/sporing", "/ansatte"}, {"/nyheter", "/administrasjon"}),
        ("editor", {"/nyheter", "/fagdager"}, {"/", "/administrasjon"}),
        ("administrator", {"/i-dag", "/administrasjon"}, {"/nyheter"}),
    ],
)
async def test_menu_bar_shows_the_roles_daily_pages(
    staff_client: AsyncClient, bus: Bus, role: str, wanted: set[str], unwanted: set[str]
) -> None:
    menu = (await page_for(staff_client, bus, role)).partition('<nav class="nav"')[2]
    bar = set(re.findall(r'href="(.*?)"', re.split("<details|</nav>", menu)[0]))
    assert (wanted - bar, unwanted & bar) == (set(), set())


def test_entries_that_do_not_fit_go_under_more() -> None:
    menu = menu_for(staff(*get_args(StaffRole)), "/")
    assert len(menu.bar) == MAX_IN_BAR
    assert {*menu.bar, *menu.more} == {*ENTRIES}


@pytest.mark.parametrize(
    ("path", "current"),
    [
        ("/saker/1", "/"),
        ("/drift", "/administrasjon"),
        ("/driftsmeldinger/ny", "/driftsmeldinger"),
        ("/min-side", None),
    ],
)
def test_page_marks_the_entry_that_it_belongs_to(path: str, current: str | None) -> None:
    entry = menu_for(staff("administrator"), path).current
    assert (entry and entry.href) == current


async def test_staff_get_the_duty_number_without_the_public_banner(
    staff_client: AsyncClient, bus: Bus
) -> None:
    page = await page_for(staff_client, bus, "caseworker")
    assert 'class="emergency"' not in page
    assert 'href="tel:+4712345678"' in page.partition("<footer")[2]


async def test_contractor_portal_loads_no_staff_assets(client: AsyncClient) -> None:
    page = (await client.get("/logg-inn")).text
    assert 'class="emergency"' in page
    assert "/static/staff." not in page
