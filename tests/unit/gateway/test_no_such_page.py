"""An address that names no move, chapter or person leads to "not found", not to a failure."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.types.users import StaffPage
from services.notify.contract.operations.manual import ListManualChapters, ListManualVersions
from services.notify.contract.types.manual import ManualChapters, ManualVersions
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, SIGRID, by_cookie

pytestmark = pytest.mark.anyio
ROLES = frozenset({"administrator", "caseworker", "duty_officer", "editor", "firm_registrar"})


@pytest.fixture(autouse=True)
def _known(bus: Bus) -> None:
    bus.open_session("kari", KARI)
    bus.open_session("staff", SIGRID.model_copy(update={"roles": ROLES}), "operator")
    bus.answer(ListManualChapters, ManualChapters(items=[]))
    bus.answer(ListManualVersions, ManualVersions(items=[]))
    bus.answer(ListStaff, StaffPage(items=[], next=None))


async def test_staff_find_nothing_there(staff_client: AsyncClient) -> None:
    for method, address in (
        ("POST", "/saker/case-1/ukjent"),
        ("POST", "/foretak/muffe/ukjent"),
        ("POST", "/foretak/muffe/forhandsvis/ukjent"),
        ("POST", "/hendelser/A-222222/ukjent"),
        ("POST", "/bestillinger/order-1/ukjent"),
        ("GET", "/hjelpesider/ukjent"),
        ("GET", "/bilder/ukjent:fagdag"),
        ("GET", "/bilder/news:"),
        ("GET", "/ansatte/ukjent"),
    ):
        answer = await staff_client.request(method, address, headers=by_cookie("staff"))
        assert answer.status_code == 404, address


async def test_a_firm_finds_nothing_there(client: AsyncClient) -> None:
    for method, address in (
        ("POST", "/bestillinger/order-1/ukjent"),
        ("GET", "/hjelp/ukjent"),
    ):
        answer = await client.request(method, address, headers=by_cookie("kari"))
        assert answer.status_code == 404, address
