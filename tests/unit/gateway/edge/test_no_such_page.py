"""A URL with an unknown action, chapter or person returns 404 instead of a server error."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.freezes import ListFreezes
from services.cases.contract.operations.legacy_cases import ListLegacyRows
from services.cases.contract.operations.opinions import ListUnits
from services.cases.contract.operations.zones import ListZones
from services.cases.contract.types.freezes import FreezeWindows
from services.cases.contract.types.legacy_cases import LegacyRows
from services.cases.contract.types.opinions import Units
from services.cases.contract.types.zones import Zones
from services.documents.contract.operations import GetDocument, ListLegalBases, OpenPage
from services.documents.contract.pages import OpenedPage
from services.documents.contract.types import LegalBases
from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.types.users import StaffPage
from services.notify.contract.operations.manual import ListManualChapters, ListManualVersions
from services.notify.contract.operations.seminar_remarks import ListRemarks
from services.notify.contract.types.manual import ManualChapters, ManualVersions
from services.notify.contract.types.seminars import Remarks
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.features.incidents.test_incident_photos import document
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
    bus.answer(ListZones, Zones(items=[]))
    bus.answer(ListFreezes, FreezeWindows(items=[]))


async def test_unknown_operator_urls_return_404(staff_client: AsyncClient) -> None:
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
        ("POST", "/ansatte/sigrid/ukjent"),
        ("POST", "/saker/case-1/forhandsvis/ukjent"),
        ("POST", "/hjelpesider/ukjent"),
        ("GET", "/kontaktpunkter/soner/ukjent"),
        ("GET", "/nedetid/ukjent"),
        ("GET", "/driftsmeldinger/ny?slag=ukjent"),
        ("POST", "/drift/ukjent/event-1/pa-nytt"),
        ("POST", "/api/v1/operator/parked/ukjent.event-1/replay"),
    ):
        answer = await staff_client.request(method, address, headers=by_cookie("staff"))
        assert answer.status_code == 404, address


async def test_unknown_contractor_urls_return_404(client: AsyncClient) -> None:
    for method, address in (
        ("POST", "/bestillinger/order-1/ukjent"),
        ("GET", "/hjelp/ukjent"),
        ("GET", "/api/v1/manual-pictures/ukjent"),
        ("GET", "/papirer"),
    ):
        answer = await client.request(method, address, headers=by_cookie("kari"))
        assert answer.status_code == 404, address


async def test_document_is_shown_only_under_its_own_case(
    staff_client: AsyncClient, bus: Bus
) -> None:
    show_case(bus)
    bus.answer(ListLegalBases, LegalBases(items=[]))
    bus.answer(GetDocument, document().model_copy(update={"case_id": "case-2"}))
    for address in (
        "/saker/case-1/dokumenter/d",
        "/saker/case-1?dokument=d",
        "/papirer?dokument=d",
    ):
        answer = await staff_client.get(address, headers=by_cookie("staff"))
        assert answer.status_code == 404, address


async def test_practice_routes_do_not_exist_at_a_real_utility(client: AsyncClient) -> None:
    for method, address in (
        ("GET", "/oving/inn?billett=x"),
        ("GET", "/oving/bytt"),
        ("GET", "/oving/ut"),
        ("POST", "/oving/nullstill"),
    ):
        answer = await client.request(method, address, headers=by_cookie("kari"))
        assert answer.status_code == 404, address


@pytest.mark.parametrize(
    "path",
    [
        "/arkiv/poster/document-1",
        "/import/rad?nr=7",
        "/enheter/7",
        "/fagdager/host/innspill/7",
        "/saker/case-1/fra-sokeren/decide",
        "/saker/case-1/rett-opplysninger",
        "/standardtekster/ny/hilsen",
        "/api/v1/documents/document-1/page",
    ],
)
async def test_a_page_without_its_subject_is_not_found(as_staff, bus, path):
    unsent = document().model_copy(update={"journal_number": None})
    show_case(bus)
    bus.answer(GetDocument, unsent)
    bus.answer(OpenPage, OpenedPage(pages=0))
    bus.answer(ListLegacyRows, LegacyRows(items=[], next=None))
    bus.answer(ListUnits, Units(items=[], staff=[]))
    bus.answer(ListRemarks, Remarks(items=[]))
    assert (await as_staff.get(path)).status_code == 404
