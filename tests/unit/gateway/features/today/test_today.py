"""The staff's start page, and the count in the menu."""

from __future__ import annotations

import re
from typing import get_args

import pytest

from gateway.features.today.work_lists import cases, documents, identity, notify
from services.chassis.messages.waiting_work import WaitingWork, WorkItem
from services.identity.contract.types.enums import StaffRole
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio


def log_in(bus, *roles):
    bus.open_session("staff", SIGRID.model_copy(update={"roles": frozenset(roles)}), "operator")
    return by_cookie("staff")


def answer(bus, **counts):
    """Let each service report the counts under its name. One that is not named is down."""
    services = {"cases": cases, "documents": documents, "identity": identity, "notify": notify}
    for name, found in counts.items():
        reply = notify.WaitingWorkOnCall if name == "notify" else WaitingWork
        bus.answer(services[name].GetWaitingWork, reply(counts=found))


@pytest.mark.parametrize("role", get_args(StaffRole))
async def test_every_role_has_the_same_start_page(staff_client, bus, role):
    reply = await staff_client.get("/start", headers=log_in(bus, role))
    assert reply.headers["location"] == "/i-dag"


ALL_EMPTY = {"cases": {"cases": 0}, "documents": {}, "identity": {}, "notify": {}}


@pytest.mark.parametrize(
    ("counts", "listed", "total", "message"),
    [
        (ALL_EMPTY, [], 0, "Ingenting venter"),
        (ALL_EMPTY | {"notify": {"searches": 4}}, ["searches"], 0, "Ingenting venter"),
        ({"cases": {}, "documents": {}, "identity": {}}, [], 0, "noe kan mangle"),
        ({"cases": {"parked": 1}, "identity": {"parked": 2}}, ["parked"], 3, "noe kan mangle"),
        (
            ALL_EMPTY | {"cases": {"orders": 1, "cases": 7}, "notify": {"incidents": 2}},
            ["incidents", "cases", "orders"],
            10,
            None,
        ),
    ],
)
async def test_the_page_lists_what_waits_with_the_most_urgent_first(
    as_staff, bus, counts, *, listed, total, message
):
    answer(bus, **counts)
    page = (await as_staff.get("/i-dag")).text

    assert re.findall(r'id="liste-(\w+)"', page) == listed
    assert re.findall("Ingenting venter|noe kan mangle", page) == ([message] if message else [])
    assert (await as_staff.get("/api/v1/operator/menu-counts")).json()["total"] == total


async def test_a_place_is_shown_as_text_and_links_to_its_case(as_staff, bus):
    item = WorkItem(key="c1", number="VA-1", title={"nb": "Søknad"}, place="<b>Lia 1", at=None)
    bus.answer(cases.GetWaitingWork, WaitingWork(counts={"cases": 1}, items={"cases": [item]}))

    assert 'href="/saker/c1">Søknad: &lt;b&gt;Lia 1</a>' in (await as_staff.get("/i-dag")).text


async def test_the_api_has_a_null_for_what_is_not_counted(as_staff, bus):
    answer(bus, cases={"cases": 7, "documentation": 0, "duties": 1})
    counts = (await as_staff.get("/api/v1/operator/menu-counts")).json()

    known = {name: count for name, count in counts.items() if count is not None}
    assert known == {"total": 8, "cases": 7, "documentation": 0}


async def test_other_pages_do_not_wait_for_the_count(as_staff, bus):
    assert 'id="menu-count"' in (await as_staff.get("/administrasjon")).text
    assert bus.of(cases.GetWaitingWork) == []


async def test_a_service_without_work_for_the_role_is_not_asked(staff_client, bus):
    answer(bus, cases={}, documents={})
    page = await staff_client.get("/i-dag", headers=log_in(bus, "caseworker"))

    assert "Ingenting venter" in page.text
    assert bus.of(identity.GetWaitingWork) == bus.of(notify.GetWaitingWork) == []


async def test_an_incident_shows_its_severity_and_state(as_staff, bus):
    item = WorkItem(key="A-222222", number="", place="Lia 1", at=None, state="reported", severity=1)
    found = notify.WaitingWorkOnCall(counts={"incidents": 1}, items={"incidents": [item]})
    bus.answer(notify.GetWaitingWork, found)
    page = (await as_staff.get("/i-dag")).text

    row = page.partition("Lia 1")[2].partition("</li>")[0]
    assert re.findall(r'data-color="(\w+)"', row) == ["danger", "danger"]
