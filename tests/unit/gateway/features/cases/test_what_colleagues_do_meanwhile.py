"""Staff pages when a colleague edits concurrently or has an action pending."""

from __future__ import annotations

import re

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.decisions import DecideCase
from services.chassis import clock
from services.chassis.messages import Outdated, Overtaken
from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.types.enums import StaffRole
from services.identity.contract.types.trades import Trades
from services.identity.contract.types.users import StaffPage, StaffRow
from services.notify.contract.operations.handling import DescribeIncident
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.on_call import GetOnCall
from services.notify.contract.operations.public_notices import ListPublicNotices
from services.notify.contract.operations.seminars import GetSeminar, WriteSeminar
from services.notify.contract.operations.shift_notes import ListShiftNotes
from services.notify.contract.types.incidents import IncidentFacts, Incidents
from services.notify.contract.types.on_call import OnCallNow, PersonOnCall, Watch
from services.notify.contract.types.public_notices import (
    NoticeDesk,
    PublicNotices,
    PublicNoticeView,
)
from services.notify.contract.types.seminars import SeminarDesk
from services.notify.contract.types.shift_notes import ShiftNotes
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.features.incidents.test_duty_centre_pages import VIGDIS, incident
from tests.unit.gateway.features.seminars.test_seminars import CLOSES, SEMINAR
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio


async def test_edit_conflict_shows_the_saved_and_typed_values(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    facts = IncidentFacts(streets="Storgata 1-9")
    known = incident("A-222222", "Storgata 1").model_copy(
        update={"facts": facts, "version_token": "A-222222.2"}
    )
    bus.answer(GetIncident, known)
    bus.answer(ListIncidents, Incidents(items=[]))
    bus.answer(DescribeIncident, Outdated(changes=[]))
    address, headers = "/hendelser/A-222222/opplysninger", by_cookie("vigdis")
    fields = {"version_token": "A-222222.1", "severity": "2", "streets": "", "crew": "Lag 2"}
    page = await staff_client.post(address, data=fields, headers=headers)
    assert page.status_code == 409
    assert 'value="Lag 2"' in page.text
    assert "Nå er dette lagret: Storgata 1-9" in page.text
    assert "Nå er dette lagret: Kritisk" in page.text
    assert 'name="version_token" value="A-222222.2"' in page.text, (
        "so that it can be saved after all"
    )
    alone = await staff_client.post(
        address, data={**fields, "untouched": "streets severity"}, headers=headers
    )
    assert ">Storgata 1-9</textarea>" in alone.text, (
        "what they saved stands where nothing was changed"
    )
    assert '<option value="1" selected>' in alone.text
    assert "Nå er dette lagret" not in alone.text
    assert 'name="untouched" value="streets severity"' in alone.text


async def test_report_correction_uses_the_current_severity(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    known = incident("A-222222", "Storgata 1")
    report = known.report.model_copy(update={"severity": 3, "unwritten": False})
    bus.answer(GetIncident, known.model_copy(update={"report": report}))
    address = "/ny-hendelse?hendelse=A-222222"
    form = (await staff_client.get(address, headers=by_cookie("vigdis"))).text
    assert re.findall(r'name="severity" value="(\d)" checked', form) == ["1"]
    assert "<h1>Endre meldingen</h1>" in form
    assert "Du har hendelsen når du lagrer" not in form, "a colleague who has it keeps it"
    bus.answer(GetIncident, known)
    unwritten = (await staff_client.get(address, headers=by_cookie("vigdis"))).text
    assert re.findall(r'name="severity" value="(\d)" checked', unwritten) == []
    assert "Vakten svarte." not in unwritten, "nobody has written the report yet"


async def test_phone_number_conflict_shows_the_saved_and_typed_values(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session(
        "sigrid", SIGRID.model_copy(update={"roles": frozenset({"editor"})}), "operator"
    )
    desk = SeminarDesk(day=CLOSES.date(), answer_by=CLOSES.date(), invited=0, to_invite=0)
    bus.answer(GetSeminar, SEMINAR.model_copy(update={"desk": desk}))
    bus.answer(ListTrades, Trades(professions=[], qualifications=[]))
    bus.answer(WriteSeminar, Overtaken())
    fields = {
        "seen": "1",
        "title.nb": "Fagdag",
        "about.nb": "Om portalen",
        "venue.name": "Kantina",
        "day": "2027-03-09",
        "answer_by": "2027-03-05",
        "slots.0.starts": "08:00",
        "slots.0.ends": "11:00",
        "slots.0.capacity": "80",
    }
    address = "/fagdager/fagdag/endre"
    page = await staff_client.post(address, data=fields, headers=by_cookie("sigrid"))
    assert page.status_code == 409
    assert "Nå er dette lagret: 100" in page.text
    assert "Nå er dette lagret: Møterommet" in page.text


async def test_list_shows_notices_awaiting_release(staff_client: AsyncClient, bus: Bus) -> None:
    bus.open_session("vigdis", VIGDIS, "operator")
    bus.answer(ListIncidents, Incidents(items=[]))
    bus.answer(ListShiftNotes, ShiftNotes(items=[]))
    desk = NoticeDesk(
        revision=1,
        written_by="Dagfinn Døgnvakt",
        released_by=None,
        two_persons=True,
        needs_another=False,
        may_be_followed=False,
        follow_ups=[],
    )
    texts = {name: {"nb": "Kok vannet."} for name in ("lead", "note", "advice")}
    draft = PublicNoticeView(
        notice_id="n1",
        matter="n1",
        kind="boil_water",
        correction=False,
        area="Storgata",
        shapes=[],
        starts_at=None,
        ends_at=None,
        title={"nb": "Kok vannet: Storgata"},
        published_at=None,
        holds=False,
        desk=desk,
        **texts,
    )
    by_one = desk.model_copy(update={"two_persons": False, "written_by": "Eva Alene"})
    ordinary = draft.model_copy(update={"notice_id": "n3", "desk": by_one})
    bus.answer(ListPublicNotices, PublicNotices(items=[draft, ordinary]))
    address, headers = "/hendelser", by_cookie("vigdis")
    page = (await staff_client.get(address, headers=headers)).text
    assert "Dagfinn Døgnvakt har skrevet meldingen, og en annen må publisere den." in page
    assert "Eva Alene" not in page, "hers waits for nobody else"


@pytest.mark.parametrize(
    ("role", "said"),
    [
        ("duty_officer", "Vigdis Vakt har vakt nå. Finn en vikar før"),
        ("editor", "Vigdis Vakt står som vakt nå, men kan ikke lenger ringes."),
    ],
)
async def test_administrator_sees_that_a_user_is_on_call(
    staff_client: AsyncClient, bus: Bus, role: StaffRole, said: str
) -> None:
    roles = frozenset({"administrator"})
    bus.open_session("sigrid", SIGRID.model_copy(update={"roles": roles}), "operator")
    person = StaffRow(
        person_id="vigdis",
        name="Vigdis Vakt",
        email="vakt@vann.example",
        mobile_hint="",
        roles=[role],
        state="active",
        seen_at=None,
        warnings=[],
    )
    bus.answer(ListStaff, StaffPage(items=[person], next=None))
    on_call = PersonOnCall(person_id="vigdis", name="Vigdis Vakt", phone=None)
    watch = Watch(line="first", starts_at=clock.now(), ends_at=None, person=on_call)
    bus.answer(GetOnCall, OnCallNow(now=[watch], next=[]))
    page = await staff_client.get("/ansatte/vigdis", headers=by_cookie("sigrid"))
    assert said in page.text


@pytest.mark.parametrize(("code", "chosen"), [("Outdated", []), ("OwnProposal", ["refused"])])
async def test_an_outcome_stays_chosen_unless_the_case_has_changed_meanwhile(
    staff_client: AsyncClient, bus: Bus, code: str, chosen: list[str]
) -> None:
    bus.open_session("sigrid", SIGRID, "operator")
    show_case(bus, status="awaiting_approval", actions=[{"name": "decide", "enabled": True}])
    bus.answer(DecideCase, RemoteRefusal(code, "conflict"))
    fields = {"outcome": "refused", "text": "For nær ledningen"}
    page = await staff_client.post("/saker/case-1/vedtak", data=fields, headers=by_cookie("sigrid"))
    assert page.status_code == 409
    assert re.findall(r'name="outcome" value="(\w+)" checked', page.text) == chosen


async def test_a_replaced_proposal_fills_the_fields_that_the_approver_left_alone(staff_client, bus):
    bus.open_session("sigrid", SIGRID, "operator")
    outcome = {"outcome": "approved_with_conditions"}
    new = {**outcome, "text": "Ny grunn", "conditions": ["Nytt krav"]}
    new |= {"proposed_by": {"person_id": "siri", "name": "Siri"}}
    actions = [{"name": "decide", "enabled": True}]
    show_case(bus, status="awaiting_approval", actions=actions, proposal=new)
    bus.answer(DecideCase, Outdated(changes=[]))
    old = {**outcome, "text": "Min grunn", "conditions": "Gammelt krav"}
    old |= {"untouched": "outcome conditions"}

    page = await staff_client.post("/saker/case-1/vedtak", data=old, headers=by_cookie("sigrid"))
    for shown in ("Nytt krav</textarea>", "Min grunn</textarea>", "Nå er dette lagret: Ny grunn"):
        assert shown in page.text
    assert not re.search(r'name="outcome"\s+value="\w+"\s+checked', page.text)
