"""The go-live checklist, and the forms that set up a utility."""

from __future__ import annotations

import json
from datetime import date, timedelta
from unittest.mock import AsyncMock

import pytest

from gateway.platform.addresses.kartverket import Kartverket
from services.cases.contract.operations.freezes import GetNotices
from services.cases.contract.operations.orders import ListOrders
from services.cases.contract.operations.rules import SetRules
from services.cases.contract.types.freezes import FreezeWindows
from services.cases.contract.types.orders import Orders
from services.chassis import clock
from services.chassis.objects import LAST_BACKUP
from services.documents.contract.archive import ArchiveHandover, ArchiveSettingsView, HandoverPage
from services.documents.contract.operations.archive import GetArchiveSettings, ListHandovers
from services.identity.contract.operations.factors import GetFactors
from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.operations.utilities import (
    DescribeUtility,
    GetLegalNotices,
    SetModules,
)
from services.identity.contract.types.factors import FactorsView
from services.identity.contract.types.legal_notices import LegalNoticesView
from services.identity.contract.types.trades import Trades
from services.identity.contract.types.users import StaffPage, StaffRow
from services.notify.contract.operations.contacts import ListContacts
from services.notify.contract.operations.deliveries import CheckChannels
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.on_call import GetOnCall
from services.notify.contract.operations.roster import ListRosters
from services.notify.contract.types.contacts import ContactPoints
from services.notify.contract.types.deliveries import Channels, ChannelView
from services.notify.contract.types.incidents import Incidents
from services.notify.contract.types.on_call import OnCallNow, Watch
from services.notify.contract.types.roster import Rosters
from tests.unit.gateway.utility import show_utility

pytestmark = pytest.mark.anyio


@pytest.fixture(autouse=True)
def _correct_clock(monkeypatch):
    monkeypatch.setattr(Kartverket, "clock_skew", AsyncMock(return_value=0))


async def state_of(client, name):
    points = (await client.get("/api/v1/operator/readiness")).json()["items"]
    return next(each["state"] for each in points if each["name"] == name)


@pytest.mark.parametrize(("minutes", "state"), [(-5, "ready"), (5, "missing")])
async def test_a_backup_counts_for_36_hours(app, as_staff, minutes, state):
    at = clock.now() - timedelta(hours=36, minutes=minutes)
    app.state.gateway.objects.put(LAST_BACKUP, [json.dumps({"at": at.isoformat()}).encode()])
    assert await state_of(as_staff, "backup") == state


@pytest.mark.parametrize(("problem", "state"), [(None, "ready"), ("smtp 535", "missing")])
async def test_mail_must_not_have_failed_since_it_last_arrived(as_staff, bus, problem, state):
    mail = ChannelView(channel="email", arrived_at=clock.now(), problem=problem)
    bus.answer(CheckChannels, Channels(items=[mail]))
    assert await state_of(as_staff, "email") == state


async def test_the_privacy_notice_needs_a_controller_an_officer_and_processors(as_staff, bus):
    named = {
        "controller": "Fjordby",
        "officer_email": "pvo@va.example",
        "processors": [{"name": "Drift AS", "purpose": "Servere"}],
    }
    for lacking in (None, *named):
        bus.answer(
            GetLegalNotices, LegalNoticesView(**{x: named[x] for x in named if x != lacking})
        )
        assert await state_of(as_staff, "privacy") == ("missing" if lacking else "ready")


@pytest.mark.parametrize(("refused", "state"), [(0, "ready"), (1, "missing")])
async def test_the_archive_must_have_refused_nothing(as_staff, bus, refused, state):
    entries = [ArchiveHandover.model_construct(state="refused")] * refused
    bus.answer(GetArchiveSettings, ArchiveSettingsView.model_construct(since=date(2026, 1, 1)))
    bus.answer(ListHandovers, HandoverPage(counts={}, items=entries))
    assert await state_of(as_staff, "archive") == state


async def test_the_colleague_in_a_small_office_is_someone_else(as_staff, bus):
    own = StaffRow.model_construct(person_id="sigrid", email="Sigrid@va.example", roles=[])
    bus.answer(ListStaff, StaffPage(items=[own], next=None))
    until = clock.now() + timedelta(minutes=5)
    bus.answer(GetFactors, FactorsView.model_construct(stepped_up_until=until))
    bus.answer(ListIncidents, Incidents(items=[]))
    bus.answer(ListOrders, Orders(items=[]))
    show_utility(bus)
    form = {"email": "sigrid@va.example", "alone": "yes", "seen": "1"}
    refused = await as_staff.post("/oppsett/klart/kontor", data=form)
    assert (refused.status_code, bus.of(SetModules), bus.of(SetRules)) == (422, [], [])


async def test_a_utility_offers_at_least_one_profession(as_staff, bus):
    show_utility(bus)
    bus.answer(ListTrades, Trades(professions=[], qualifications=[]))
    page = await as_staff.post("/oppsett/fagomrader", data={"seen": "1"})
    assert (page.status_code, bus.of(DescribeUtility)) == (422, [])


@pytest.mark.parametrize(("opens_in_days", "is_guided"), [(1, True), (-1, False)])
async def test_the_first_missing_step_has_its_form_until_the_portal_opens(
    as_staff, bus, opens_in_days, is_guided
):
    show_utility(bus, guided_opening=True)
    bus.answer(
        GetNotices, FreezeWindows(items=[], opens_at=clock.now() + timedelta(days=opens_in_days))
    )
    bus.answer(ListContacts, ContactPoints(items=[]))
    page = (await as_staff.get("/oppsett/klart")).text
    assert ('action="/oppsett/klart/kontakt"' in page) == is_guided
    assert ('href="/oppsett/vannverket#brevhode"' in page) != is_guided, "the form covers it"
    assert 'href="/oppsett/personvern"' in page


async def test_three_contact_points_and_one_approver_are_enough(as_staff, bus):
    points = [
        {"purpose": each, "name": "Vakt"}
        for each in ("emergency", "portal_help", "firm_registration")
    ]
    bus.answer(ListContacts, ContactPoints(items=points))
    bus.answer(ListStaff, StaffPage(items=[StaffRow.model_construct()], next=None))
    states = [
        await state_of(as_staff, each) for each in ("contacts", "approvers", "administrators")
    ]
    assert states == ["ready", "ready", "missing"]


@pytest.mark.parametrize(
    ("staffed", "has_backup", "state"),
    [(True, True, "ready"), (True, False, "missing"), (False, True, "missing")],
)
async def test_the_roster_needs_somebody_else_to_call(as_staff, bus, staffed, has_backup, state):
    watch = Watch(line="first", starts_at=clock.now(), ends_at=None, person=None)
    bus.answer(GetOnCall, OnCallNow(now=[watch] * staffed, next=[]))
    rosters = Rosters(items=[], flaws=[], swaps=[], people=[], phones=[], has_backup=has_backup)
    bus.answer(ListRosters, rosters)
    assert await state_of(as_staff, "on_call") == state
