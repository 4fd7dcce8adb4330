"""Start pages by role, the work lists and the menu's counts."""

from __future__ import annotations

import re
from datetime import datetime, timedelta

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.orders import ListOrders
from services.cases.contract.operations.queue import GetQueueCounts
from services.cases.contract.types.orders import Orders
from services.cases.contract.types.queue import QueueCounts
from services.chassis import clock
from services.notify.contract.operations.news import ListNews
from services.notify.contract.operations.seminar_remarks import ListRemarks
from services.notify.contract.operations.seminars import ListSeminars
from services.notify.contract.types.news import NewsList
from services.notify.contract.types.seminars import Remarks, SeminarList
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.orders.test_order_pages import order
from tests.unit.gateway.features.public_files.test_public_files import post
from tests.unit.gateway.features.seminars.test_seminars import SEMINAR
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio


def log_in(bus: Bus, *roles: str) -> dict[str, str]:
    bus.open_session("staff", SIGRID.model_copy(update={"roles": frozenset(roles)}), "operator")
    return by_cookie("staff")


@pytest.mark.parametrize(
    ("role", "start"),
    [
        ("caseworker", "/"),
        ("approver", "/"),
        ("zone_operator", "/dagens-jobber"),
        ("duty_officer", "/hendelser"),
        ("editor", "/i-dag"),
        ("archivist", "/i-dag"),
        ("firm_registrar", "/i-dag"),
        ("administrator", "/i-dag"),
        ("auditor", "/sporing"),
    ],
)
async def test_each_role_has_a_start_page(
    staff_client: AsyncClient, bus: Bus, role: str, start: str
) -> None:
    answer = await staff_client.get("/start", headers=log_in(bus, role))
    assert answer.headers["location"] == start


async def test_role_without_work_lists_is_sent_to_its_own_start(
    staff_client: AsyncClient, bus: Bus
) -> None:
    answer = await staff_client.get("/i-dag", headers=log_in(bus, "duty_officer"))
    assert answer.headers["location"] == "/hendelser"


async def test_editor_sees_unpublished_news_and_which_lists_are_unavailable(
    staff_client: AsyncClient, bus: Bus
) -> None:
    times: dict[str, datetime | None] = {
        "draft": None,
        "planned": clock.now() + timedelta(days=1),
        "published": clock.now() - timedelta(days=1),
    }
    posts = [post().model_copy(update={"slug": s, "published_at": at}) for s, at in times.items()]
    bus.answer(ListNews, NewsList(items=posts))
    bus.answer(ListSeminars, SeminarList(items=[]))
    page = (await staff_client.get("/i-dag", headers=log_in(bus, "editor"))).text
    assert re.findall(r'class="cover" href="/nyheter/(\w+)"', page) == ["draft", "planned"]
    warning, _, rest = page.partition("ikke tilgjengelige")[2].partition("</ul>")
    assert "Søk i hjelpen uten treff" in warning
    assert "Kommende fagdager" in rest.partition("Tomme lister")[2]


async def test_start_page_does_not_claim_an_empty_day_while_services_are_down(
    staff_client: AsyncClient, bus: Bus
) -> None:
    roles = ("administrator", "archivist", "editor", "firm_registrar")
    answer = await staff_client.get("/i-dag", headers=log_in(bus, *roles))
    assert answer.status_code == 200
    assert "ikke tilgjengelige" in answer.text
    assert "Ingenting venter" not in answer.text


async def test_counts_cover_the_callers_roles_and_skip_an_unavailable_service(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.answer(GetQueueCounts, QueueCounts(my_turn=7, unchecked_documentation=2))
    bus.answer(ListOrders, Orders(items=[order()]))
    headers = log_in(bus, "caseworker", "duty_officer")
    counts = (await staff_client.get("/api/v1/operator/menu-counts", headers=headers)).json()
    known = {name: count for name, count in counts.items() if count is not None}
    assert known == {"cases": 7, "documentation": 2, "orders": 1}


async def test_page_does_not_wait_for_the_counts(staff_client: AsyncClient, bus: Bus) -> None:
    page = (await staff_client.get("/administrasjon", headers=log_in(bus, "caseworker"))).text
    assert 'data-menu-count="cases"' in page
    assert bus.of(GetQueueCounts) == []


async def test_only_unsettled_questions_from_seminars_are_listed(as_staff, bus):
    asked = {"firm": "Rør AS", "useful": None, "text": "Når?", "answer": "", "is_public": False}
    remarks = [
        asked | {"remark_id": "open", "settled_by": ""},
        asked | {"remark_id": "done", "settled_by": "Ravn"},
    ]
    bus.answer(ListSeminars, SeminarList(items=[SEMINAR]))
    bus.answer(ListRemarks, Remarks(items=remarks))
    assert set(re.findall(r"/innspill/(\w+)", (await as_staff.get("/i-dag")).text)) == {"open"}
