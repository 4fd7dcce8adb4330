"""Seminars: calendar and CSV export, sign-up changes, and programme parsing."""

from __future__ import annotations

from datetime import UTC, datetime, time

import pytest
from httpx import AsyncClient
from starlette.datastructures import FormData

from gateway.features.seminars.exports import sign_up_file
from gateway.features.seminars.plan_form import read_plan, read_programme, write_programme
from gateway.ui.forms import PostedForm, validate
from services.chassis.messages import InvalidRequest
from services.notify.contract.operations.seminar_remarks import AnswerRemark, ListRemarks
from services.notify.contract.operations.seminars import GetSeminar, WriteSeminar
from services.notify.contract.types.seminars import (
    OwnSignUp,
    ProgrammeItem,
    Remarks,
    RemarkView,
    SeminarView,
    SignUpRow,
    SlotView,
    Venue,
)
from tests.support.ical import read_calendar
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
CLOSES = datetime(2027, 3, 5, 23, tzinfo=UTC)


def slot(number: int, hour: int) -> SlotView:
    """Build a three-hour slot on 9 March."""
    return SlotView(
        number=number,
        starts_at=datetime(2027, 3, 9, hour, tzinfo=UTC),
        ends_at=datetime(2027, 3, 9, hour + 3, tzinfo=UTC),
        capacity=100,
        free=100,
        waiting=0,
        came=0,
        professions=[],
        programme=[ProgrammeItem(at=time(8), title="Velkommen; kaffe, te")],
    )


SEMINAR = SeminarView(
    slug="fagdag",
    title={"nb": "Fagdag"},
    state="called_off",
    venue=Venue(name="Møterommet", address="Kaien 1"),
    closes_at=CLOSES,
    slots=[slot(1, 7), slot(2, 11)],
    revision=3,
    changed_at=CLOSES,
    about={"nb": "Om portalen"},
    called_off_why="Syk",
    own=[],
    thanks={},
    files=[],
    answers=[],
    feedback=None,
    desk=None,
)


async def test_calendar_marks_a_cancelled_slot(client: AsyncClient, bus: Bus) -> None:
    bus.answer(GetSeminar, SEMINAR)
    answer = await client.get("/api/v1/seminars/fagdag/calendar.ics?slot=2")
    (event,) = read_calendar(answer.content)["events"]
    assert (event["starts"], event["ends"]) == ("2027-03-09T11:00:00Z", "2027-03-09T14:00:00Z")
    assert (event["uid"], event["status"], event["sequence"]) == (
        "seminar-fagdag-2@localhost",
        "CANCELLED",
        "3",
    )
    assert event["location"] == "Møterommet, Kaien 1"
    assert event["description"] == "08:00 Velkommen; kaffe, te"


async def test_changing_a_sign_up_says_that_the_seats_are_retained(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    own = OwnSignUp(slot=1, headcount=2, names=[], needs="", questions="", waits_as=None)
    full = SEMINAR.slots[0].model_copy(update={"free": 0})
    address = "/fagdager/fagdag/pamelding/1"
    for sign_up, words in (
        (own, "Dere beholder plassene deres. Det er fullt, så dere kan ikke bli flere."),
        (own.model_copy(update={"waits_as": 3}), "Dere beholder nummeret på ventelisten."),
    ):
        known = {"state": "open", "own": [sign_up], "slots": [full]}
        bus.answer(GetSeminar, SEMINAR.model_copy(update=known))
        page = (await client.get(address, headers=by_cookie("kari"))).text
        assert words in page
        assert "Dere kommer på ventelisten" not in page
    no_slot = await client.get("/fagdager/fagdag/pamelding/2", headers=by_cookie("kari"))
    assert no_slot.status_code == 404


def test_sign_up_export_escapes_formulas() -> None:
    row = SignUpRow(
        slot=1,
        headcount=2,
        names=["Ada", "Liv"],
        needs="",
        questions="=1+1",
        waits_as=None,
        sign_up_id="a",
        firm="Rør AS",
        orgnr="311153056",
        contact="Ada",
        email="ada@ror.example",
        phone="+4790000001",
        came=None,
    )
    heading, line = sign_up_file([row], "nb").decode("utf-8-sig").splitlines()
    assert heading.startswith("Pulje;Foretak;Org.nr.;Antall")
    assert line == "1;Rør AS;311153056;2;;;Ada, Liv;;'=1+1;Ada;ada@ror.example;90 00 00 01"


def test_programme_is_parsed_from_pasted_text_or_cells() -> None:
    pasted = "8.30; Velkommen; Kari Vann\n\n09:15\tPause"
    items = [ProgrammeItem.model_validate(item) for item in read_programme(pasted)]
    assert [(item.at, item.title, item.speaker) for item in items] == [
        (time(8, 30), "Velkommen", "Kari Vann"),
        (time(9, 15), "Pause", ""),
    ]
    assert write_programme(items) == "08:30; Velkommen; Kari Vann\n09:15; Pause"


def test_deadline_after_the_seminar_is_reported_with_other_errors() -> None:
    with pytest.raises(InvalidRequest) as refused:
        validate(WriteSeminar, {"day": "2027-03-09", "answer_by": "2027-03-10"})
    codes = {each.field: each.code for each in refused.value.errors}
    assert codes == {
        **dict.fromkeys(("title", "about", "venue", "slots"), "missing"),
        "answer_by": "after_the_day",
    }


@pytest.mark.parametrize(("button", "status"), [("answer", 422), ("close", 303)])
async def test_a_question_needs_an_answer_unless_it_is_closed(as_staff, bus, button, status):
    remark = RemarkView(
        remark_id="r1",
        firm="Rør AS",
        useful=None,
        text="Når?",
        answer="",
        settled_by="",
        is_public=False,
    )
    bus.answer(ListRemarks, Remarks(items=[remark]))
    bus.answer(AnswerRemark, remark)
    answer = await as_staff.post("/fagdager/host/innspill/r1", data={"go": button})
    assert answer.status_code == status


@pytest.mark.parametrize(("form", "slots"), [({}, 1), ({"slots.1.professions": "rorlegger"}, 2)])
def test_empty_sessions_at_the_end_are_dropped_except_the_first(form, slots):
    assert len(read_plan(PostedForm(FormData(form)))["slots"]) == slots
