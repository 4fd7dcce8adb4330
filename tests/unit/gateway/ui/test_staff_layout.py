"""The staff layout, and the menu that each role gets."""

from __future__ import annotations

from collections import Counter
from itertools import combinations
from typing import get_args

import pytest
from bs4 import BeautifulSoup
from httpx import AsyncClient

from gateway.ui.navigation import ADMINISTRATION, menu_for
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
    ("roles", "bar"),
    [
        ("editor", "I dag, Nyheter, Fagdager, Hjelpesider, Administrasjon"),
        ("firm_registrar", "I dag, Foretak, Brukere, Administrasjon"),
        ("caseworker", "I dag, Saker, Drift, Oppslag, Arkiv, Administrasjon"),
        ("duty_officer", "I dag, Saker, Drift, Oppslag, Administrasjon"),
        (
            " ".join(get_args(StaffRole)),
            "I dag, Saker, Drift, Oppslag, Arkiv, Innhold, Administrasjon",
        ),
    ],
)
async def test_the_menu_is_grouped_by_task_if_it_does_not_fit(staff_client, bus, roles, bar):
    page = BeautifulSoup(await page_for(staff_client, bus, *roles.split()), "html.parser")
    entries = page.select(".nav > ul > li > a, .nav summary")

    assert ", ".join(next(each.stripped_strings) for each in entries) == bar


def test_no_menu_has_more_than_seven_entries_for_any_roles():
    roles = get_args(StaffRole)
    for own in (each for size in range(len(roles)) for each in combinations(roles, size + 1)):
        bar = menu_for(staff(*own), "/").bar
        assert max(len(bar), *map(len, bar.values())) <= 7, own
    assert max(Counter(each.group for each in ADMINISTRATION).values()) <= 7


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
