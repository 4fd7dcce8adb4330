"""Duty centre pages: concurrent edits, shifts and invalid forms."""

from __future__ import annotations

import re
from datetime import UTC, datetime, time, timedelta

import pytest
from httpx import AsyncClient

from services.chassis import clock
from services.chassis.messages import Overtaken
from services.notify.contract.operations.escalation import ListEscalationPlans
from services.notify.contract.operations.handling import WriteIncidentLog
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.on_call import GetOnCall
from services.notify.contract.operations.reporting import WriteDownReport
from services.notify.contract.operations.roster import ListRosters, SetRotation
from services.notify.contract.operations.shift_notes import ListShiftNotes
from services.notify.contract.types.emergencies import EmergencyReport, Place, Reporter
from services.notify.contract.types.escalation import (
    EscalationPlans,
    EscalationPlanView,
    EscalationStep,
)
from services.notify.contract.types.incidents import Incidents, IncidentView
from services.notify.contract.types.on_call import BlockedPhone, OnCallNow, PersonOnCall, Watch
from services.notify.contract.types.roster import Rosters, RosterView, RotationView, SwapView
from services.notify.contract.types.shift_notes import ShiftNotes
from tests.support.markup import compact
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio
VIGDIS = SIGRID.model_copy(
    update={"user_id": "vigdis", "name": "Vigdis Vakt", "roles": frozenset({"duty_officer"})}
)
BIRGIT = VIGDIS.model_copy(update={"user_id": "birgit", "name": "Birgit Bakvakt"})


def incident(reference: str, place: str, part_of: str | None = None) -> IncidentView:
    """Build an accepted incident."""
    report = EmergencyReport(
        reference=reference,
        utility="fjordby",
        reported_at=clock.now(),
        place=Place(address=place),
        description="Vakten svarte.",
        severity=1,
        reporter=Reporter(name="Innringer", phone="+4790000077"),
        unwritten=True,
    )
    return IncidentView(
        report=report,
        reference=reference,
        reported_at=clock.now(),
        severity=1,
        place=place,
        description="Vannet spruter",
        reporter_name="Kari Forbi",
        reporter_phone="+4790000077",
        state="acknowledged",
        paged_at=None,
        acknowledged_at=clock.now(),
        acknowledged_by="Vigdis Vakt",
        part_of=part_of,
    )


async def test_stale_page_of_a_merged_incident_continues_with_the_parent(
    staff_client: AsyncClient, bus: Bus
) -> None:
    known = {
        "A-222222": incident("A-222222", "Storgata 3", part_of="A-333333"),
        "A-333333": incident("A-333333", "Storgata 1"),
    }
    bus.open_session("vigdis", VIGDIS, "operator")
    bus.answer(GetIncident, lambda asked: known[asked.reference])
    bus.answer(ListIncidents, Incidents(items=[]))
    headers = by_cookie("vigdis")
    page = "/hendelser/A-222222"
    part = await staff_client.get(f"{page}?del=naa", headers={**headers, "HX-Request": "true"})
    assert part.text.lstrip().startswith('<div id="hendelse"')
    assert "Storgata 1" in part.text
    words = "x" * 4001
    refused = await staff_client.post(f"{page}/logg", data={"text": words}, headers=headers)
    assert refused.status_code == 422
    assert words in refused.text, "what was typed is not lost"
    assert bus.of(WriteIncidentLog) == []


async def test_takeover_request_is_shown_at_the_top_of_the_page(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    bus.open_session("birgit", BIRGIT, "operator")
    requested = {
        "acknowledged_by": "Dagfinn Døgnvakt",
        "asked": "Vigdis Vakt",
        "asked_id": "vigdis",
    }
    known = incident("A-222222", "Storgata 1").model_copy(
        update=requested | {"acknowledged_by_id": "dagfinn", "asked_phone": "+4790000015"}
    )
    bus.answer(GetIncident, known)
    bus.answer(ListIncidents, Incidents(items=[]))
    pages = {
        who: (await staff_client.get("/hendelser/A-222222?del=naa", headers=by_cookie(who))).text
        for who in ("vigdis", "birgit")
    }
    assert "Du er bedt om å ta over." in pages["vigdis"]
    assert "Ta over etter Dagfinn Døgnvakt" in pages["vigdis"]
    assert "Ring Vigdis Vakt" not in pages["vigdis"]
    assert "Ring Vigdis Vakt" in pages["birgit"]


async def test_invalid_bulk_close_of_incidents_preserves_the_form(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    flood = [
        incident(reference, place).model_copy(update={"same_source": 2, "source": "one"})
        for reference, place in (("A-222222", "Storgata 1"), ("A-333333", "Sykehjemmet"))
    ]
    bus.answer(ListIncidents, Incidents(items=flood))
    bus.answer(ListShiftNotes, ShiftNotes(items=[]))
    address, headers = "/hendelser/A-222222/lukk-alle", by_cookie("vigdis")
    fields = {"note": "Tø", "only": "A-222222"}
    page = (await staff_client.post(address, data=fields, headers=headers)).text
    assert page.count("Lukk flere fra samme internettlinje") == 1
    assert re.findall(r'value="(A-\d+)"( checked)?', page) == [
        ("A-222222", " checked"),
        ("A-333333", ""),
    ]
    assert page.count("Sykehjemmet") == 2, "on the list, and among those to be closed"
    assert page.count("Tø</textarea>") == 1
    assert '<a href="#f-note">Hva ble gjort?: ' in page


async def test_phone_report_is_recorded_on_the_calls_incident(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    called = incident("A-222222", "Anrop til vakttelefonen")
    bus.answer(GetIncident, called)
    bus.answer(ListIncidents, Incidents(items=[]))
    headers = by_cookie("vigdis")
    shown = (await staff_client.get("/hendelser/A-222222", headers=headers)).text
    address = "/ny-hendelse?hendelse=A-222222"
    assert address in shown
    form = (await staff_client.get(address, headers=headers)).text
    assert 'value="90 00 00 77"' in form, "the number they ring from"
    assert "Vakten svarte" not in form
    fields = {
        "seen": "nothing",
        "reference": "A-222222",
        "place.position": "ved broen",
        "description": "Vannet renner inn i kjelleren",
        "hazards": ["electricity", "ice"],
        "severity": "1",
        "water_off": "yes",
        "reporter.name": "Nina Nattevakt",
        "reporter.phone": "90000077",
        "reporter.role": "subscriber",
    }
    refused = await staff_client.post(
        "/ny-hendelse", data={**fields, "severity": ""}, headers=headers
    )
    assert refused.status_code == 422
    assert "Vannet renner inn i kjelleren</textarea>" in refused.text
    bus.answer(WriteDownReport, called)
    answer = await staff_client.post("/ny-hendelse", data=fields, headers=headers)
    assert answer.headers["location"] == "/hendelser/A-222222"
    (call,) = bus.of(WriteDownReport)
    written = call.request
    assert (written.reference, written.place.text, written.hazards, written.reporter.phone) == (
        "A-222222",
        "ved broen",
        ["electricity", "ice"],
        "+4790000077",
    )


async def test_both_officers_see_who_takes_which_shift_in_a_swap(
    staff_client: AsyncClient, bus: Bus
) -> None:
    asks, requested = (
        PersonOnCall(person_id=each.user_id, name=each.name, phone=None)
        for each in (VIGDIS, BIRGIT)
    )
    begins, ends = clock.now() + timedelta(days=1), clock.now() + timedelta(days=2)
    swap = SwapView(
        swap_id="1",
        line="first",
        starts_at=begins,
        ends_at=ends,
        asked_by=asks,
        asked=requested,
        return_line="second",
        return_starts_at=ends,
        return_ends_at=ends + timedelta(days=1),
    )
    bus.answer(ListRosters, Rosters(items=[], flaws=[], swaps=[swap], people=[], phones=[]))
    fields = {}
    for person in (VIGDIS, BIRGIT):
        bus.open_session(person.user_id, person, "operator")
        headers = by_cookie(person.user_id)
        fields[person.name] = (await staff_client.get("/vaktplan", headers=headers)).text
    assert "Til gjengjeld tar du: Bakvakt" in fields["Vigdis Vakt"]
    assert "Til gjengjeld tar Vigdis Vakt: Bakvakt" in fields["Birgit Bakvakt"]


@pytest.mark.parametrize(("begins", "is_marked"), [(15, True), (13, False), (18, False)])
async def test_shift_over_a_public_holiday_is_marked(
    staff_client: AsyncClient, bus: Bus, begins: int, *, is_marked: bool
) -> None:
    """17 May 2028 is the only public holiday within a week on either side."""
    starts_at = datetime(2028, 5, begins, 6, tzinfo=UTC)
    shift = Watch(
        line="first", starts_at=starts_at, ends_at=starts_at + timedelta(days=2), person=None
    )
    roster = RosterView(roster_id="first", rotations=[], overrides=[], shifts=[shift])
    bus.open_session("vigdis", VIGDIS, "operator")
    bus.answer(ListRosters, Rosters(items=[roster], flaws=[], swaps=[], people=[], phones=[]))
    page = (await staff_client.get("/vaktplan", headers=by_cookie("vigdis"))).text
    assert ("Med helligdag" in page) == is_marked


async def test_only_own_shifts_can_be_swapped(staff_client: AsyncClient, bus: Bus) -> None:
    person = PersonOnCall(person_id="vigdis", name="Vigdis Vakt", phone=None)
    starts_at = datetime(2028, 5, 8, 6, tzinfo=UTC)
    shift = Watch(
        line="first", starts_at=starts_at, ends_at=starts_at + timedelta(days=2), person=person
    )
    roster = RosterView(roster_id="first", rotations=[], overrides=[], shifts=[shift])
    bus.answer(ListRosters, Rosters(items=[roster], flaws=[], swaps=[], people=[], phones=[]))
    for reader in (VIGDIS, BIRGIT):
        bus.open_session(reader.user_id, reader, "operator")
        page = (await staff_client.get("/vaktplan", headers=by_cookie(reader.user_id))).text
        assert ('action="/vaktplan/bytte"' in page) is (reader is VIGDIS)


async def test_rotation_is_saved_as_entered(staff_client: AsyncClient, bus: Bus) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    begins_on = clock.today()
    rotation = RotationView(begins_on=begins_on, hand_over=time(8), days=7, people=[])
    bus.answer(SetRotation, rotation)
    fields = {
        "line": "first",
        "begins_on": begins_on.isoformat(),
        "hand_over": "08:00",
        "days": "7",
        "people": ["vigdis", "birgit", ""],
        "seen": "1",
    }
    headers = by_cookie("vigdis")
    saved = await staff_client.post("/vaktplan/turnus", data=fields, headers=headers)
    assert saved.status_code == 303
    (requested,) = bus.of(SetRotation)
    assert (requested.request.days, requested.request.people) == (7, ["vigdis", "birgit"])
    bus.answer(SetRotation, Overtaken())
    bus.answer(ListRosters, Rosters(items=[], flaws=[], swaps=[], people=[], phones=[]))
    page = (await staff_client.post("/vaktplan/turnus", data=fields, headers=headers)).text
    assert "Noen andre har endret dette" in page
    assert "Nå er feltet tomt" not in page, "the form is of new turns"


async def test_invalid_reserve_phone_shows_a_field_error(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    bus.answer(ListRosters, Rosters(items=[], flaws=[], swaps=[], people=[], phones=[]))
    fields = {"phones": "+47 99 90 00 01\n12"}
    headers = by_cookie("vigdis")
    page = (await staff_client.post("/vaktplan/telefoner", data=fields, headers=headers)).text
    assert '<a href="#f-phones">Reservetelefoner: Skriv et gyldig telefonnummer.' in page


async def test_long_escalation_plan_is_shown_in_full_with_step_errors(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    step = EscalationStep(line="first", calls=True, minutes=15)
    plan = EscalationPlanView(severity=2, steps=[step] * 7, times=1)
    bus.answer(ListEscalationPlans, EscalationPlans(items=[plan]))
    fields = {"line-0": "first", "calls-0": "yes", "minutes-0": "", "times": "1"}
    headers = by_cookie("vigdis")
    page = (await staff_client.post("/vaktplan/varsling/2", data=fields, headers=headers)).text
    assert '<a href="#plan-2">Dette må fylles ut.' in compact(page)
    assert 'name="line-7"' in page, "room for one more"


@pytest.mark.parametrize(
    ("changes", "is_shown"),
    [({}, True), ({"unwritten": True}, False), ({"state": "water_off"}, False)],
)
async def test_reporters_no_to_water_off_is_shown_until_work_begins(
    staff_client: AsyncClient, bus: Bus, changes: dict[str, object], is_shown: bool
) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    bus.answer(
        GetIncident,
        incident("A-222222", "Storgata 3").model_copy(update={"water_off": "no"} | changes),
    )
    page = await staff_client.get("/hendelser/A-222222?del=naa", headers=by_cookie("vigdis"))
    assert ("Vannet er ikke stengt" in page.text) is is_shown


async def test_call_button_does_not_call_the_reporter_unknown(
    staff_client: AsyncClient, bus: Bus
) -> None:
    known = incident("A-222222", "Storgata 3")
    report = known.report.model_copy(update={"reporter": Reporter(name="", phone="+4790000077")})
    nameless = {"report": report, "reporter_name": "ukjent innmelder"}
    bus.open_session("vigdis", VIGDIS, "operator")
    bus.answer(GetIncident, known.model_copy(update=nameless))
    page = await staff_client.get("/hendelser/A-222222?del=naa", headers=by_cookie("vigdis"))
    assert "Ring innmelderen 90 00 00 77" in page.text


async def test_roster_names_a_phone_that_blocks_sms(staff_client: AsyncClient, bus: Bus) -> None:
    blocked = BlockedPhone(phone="+4799900022", name="Birk", since=clock.now())
    bus.open_session("vigdis", VIGDIS, "operator")
    bus.answer(ListRosters, Rosters(items=[], flaws=[], swaps=[], people=[], phones=[]))
    bus.answer(GetOnCall, OnCallNow(now=[], next=[], blocked=[blocked]))
    page = (await staff_client.get("/vaktplan", headers=by_cookie("vigdis"))).text
    assert re.search(r"Birk 99.+22 har sperret SMS fra portalen. Send START", page)
