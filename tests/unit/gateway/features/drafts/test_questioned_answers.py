"""A step questions a doubtful answer once, and mentions prefilling only where it shows some."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.drafts import CheckCase, SaveForm, SubmitCase
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.forms import AnswerWarning, CheckView
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
STEP = "/saker/case-1/skjema/form"
FIELDS = [FieldView(name="start", type="date", label=WORDS)]
PASSED = AnswerWarning(
    field="start", code="planned_date_passed", step="form", value="2020-01-05", key="passed"
)
HEADERS = by_cookie("kari")


def open_draft(bus: Bus, *warnings: AnswerWarning, prefilled: str = "") -> None:
    bus.open_session("kari", KARI)
    draft = show_case(
        bus,
        fields=FIELDS,
        type="QUESTIONED",
        status="draft",
        values={"start": PASSED.value, "elsewhere": "x"},
        origin={"prefilled": [prefilled]},
    )
    bus.answer(SaveForm, draft)
    bus.answer(SubmitCase, draft)
    check = CheckView(complete=True, problems=[], steps_complete=[], warnings=list(warnings))
    bus.answer(CheckCase, check)


async def test_step_stops_once_for_a_warning(client: AsyncClient, bus: Bus) -> None:
    open_draft(bus, PASSED)
    posted = {"start": PASSED.value, "version": "1", "go": "next"}

    requested = await client.post(STEP, data=posted, headers=HEADERS)
    again = await client.post(
        STEP, data={**posted, "confirmed_warnings": "passed"}, headers=HEADERS
    )

    assert "Datoen har passert" in requested.text
    assert 'name="confirmed_warnings" value="passed"' in requested.text
    assert again.headers["location"] == "/saker/case-1/oppsummering"


async def test_summary_repeats_the_warning_and_always_opts_in(
    client: AsyncClient, bus: Bus
) -> None:
    open_draft(bus, PASSED)
    summary = await client.get("/saker/case-1/oppsummering", headers=HEADERS)
    assert "Datoen har passert" in summary.text
    assert 'name="confirmed_warnings" value="passed"' in summary.text

    await client.post("/saker/case-1/send-inn", data={"version": "1"}, headers=HEADERS)
    assert bus.of(SubmitCase)[-1].request.confirmed == []


@pytest.mark.parametrize(("prefilled", "noted"), [("start", True), ("elsewhere", False)])
async def test_prefill_note_needs_a_prefilled_field_on_the_step(
    client: AsyncClient, bus: Bus, prefilled: str, *, noted: bool
) -> None:
    open_draft(bus, prefilled=prefilled)
    page = await client.get(STEP, headers=HEADERS)
    assert ("Noen felt er fylt inn" in page.text) == noted


@pytest.mark.parametrize(
    ("code", "has_focus"), [("WarningsUnconfirmed", True), ("FirmNotApproved", False)]
)
async def test_warnings_get_the_focus_only_if_they_stopped_the_submission(
    as_firm, bus, code, has_focus
):
    warning = {"field": "why", "code": "far_away", "step": "form", "value": "12", "key": "k"}
    show_case(bus, fields=[FieldView(name="why", type="text", label=WORDS)], status="draft")
    bus.answer(
        CheckCase, CheckView(complete=True, problems=[], steps_complete=[], warnings=[warning])
    )
    bus.answer(SubmitCase, RemoteRefusal(code, "invalid"))
    assert (
        'id="sjekk" role="alert"' in (await as_firm.post("/saker/case-1/send-inn")).text
    ) == has_focus
