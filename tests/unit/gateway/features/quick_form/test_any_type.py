"""The one-page form follows the case type's data, here the rain garden of docs/case-types.md."""

from __future__ import annotations

import re
from typing import Any

import pytest
from httpx import AsyncClient, Response

from gateway.platform.addresses.models import AddressAnswer
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session.csrf import csrf_token
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_type
from services.cases.contract.operations.catalogue import GetCaseType
from services.cases.contract.operations.drafts import (
    CheckCase,
    CreateCase,
    GetPrefilledAnswers,
    SaveForm,
    SubmitCase,
)
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.drafts import PrefilledAnswers
from services.cases.contract.types.forms import CheckView
from services.cases.fees.rules import with_vat
from services.chassis import clock
from services.documents.contract.operations import StartUpload
from tests.support.documentation import example
from tests.support.markup import compact
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.emergency.test_emergency_reports import hit
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
PATH = "/saker/ny/REGNBED/rask"
RAIN_GARDEN = CaseType(read_type(example("case-types.md", "yaml")))
FORM = {
    "key": "k" * 32,
    "whose": "kari.firm-1",
    "properties.0.kommunenr": "4601",
    "properties.0.gnr": "164",
    "properties.0.bnr": "123",
    "area": "12",
    "valve_number": "V-1",
    "has_overflow": "no",
}


@pytest.fixture(autouse=True)
def draft(bus: Bus) -> CaseView:
    case = show_case(bus, type="REGNBED", status="draft", version=0, submitted_at=None)
    bus.open_session("kari", KARI)
    bus.answer(GetCaseType, RAIN_GARDEN.view(clock.now()))
    bus.answer(GetPrefilledAnswers, PrefilledAnswers(values={"own_reference": "P-7"}))
    bus.answer(CreateCase, case)
    bus.answer(SaveForm, lambda asked: case.model_copy(update={"values": asked.values}))
    bus.answer(SubmitCase, case)
    return case


async def _post(client: AsyncClient, session: str = "kari", **changes: Any) -> Response:
    form = FORM | {"csrf": csrf_token(session)} | changes
    return await client.post(PATH, data=form, headers=by_cookie(session, csrf=False))


async def test_the_page_asks_scans_and_summarises_what_the_type_declares(
    client: AsyncClient, bus: Bus
) -> None:
    page = (await client.get(PATH, headers=by_cookie("kari"))).text
    requested, _, folded = page.partition("Dette melder du også")
    assert "<h1>Enkelt regnbed</h1>" in requested
    assert 'name="area"' in requested
    assert 'name="photos.files.valve_number"' in requested
    assert 'name="has_overflow" value="no" checked' in folded
    assert re.findall(r'<li data-answer="\w+">(.*?)</li>', compact(folded)) == [
        "Har det overløp? <b>Nei</b>",
        "Deres referanse <b>P-7</b>",
    ]
    assert not bus.of(CreateCase)


async def test_the_page_shows_a_fee_only_if_there_is_one(client: AsyncClient, bus: Bus) -> None:
    assert "Gebyr" not in (await client.get(PATH, headers=by_cookie("kari"))).text
    priced = RAIN_GARDEN.view(clock.now()).model_copy(update={"fee": with_vat(50_000, 0)})
    bus.answer(GetCaseType, priced)
    assert "500,00 kr (ingen mva.)" in (await client.get(PATH, headers=by_cookie("kari"))).text


async def test_a_required_field_that_is_not_listed_is_asked(client: AsyncClient, bus: Bus) -> None:
    quick = {**RAIN_GARDEN.source["quick"], "preset": {}}
    bus.answer(GetCaseType, CaseType({**RAIN_GARDEN.source, "quick": quick}).view(clock.now()))
    page = (await client.get(PATH, headers=by_cookie("kari"))).text
    assert 'name="has_overflow"' in page.partition("Dette melder du også")[0]


async def test_a_type_without_a_one_page_form_leads_to_its_page(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(GetCaseType, CaseType({**RAIN_GARDEN.source, "quick": None}).view(clock.now()))
    answer = await client.get(PATH, headers=by_cookie("kari"))
    assert answer.headers["location"] == "/katalog/REGNBED"


async def test_one_post_saves_and_submits_with_every_check(client: AsyncClient, bus: Bus) -> None:
    answer = await _post(client, go="send")
    assert answer.headers["location"] == "/saker/case-1/kvittering"
    [saved], [submitted] = bus.of(SaveForm), bus.of(SubmitCase)
    assert not RAIN_GARDEN.find_problems(RAIN_GARDEN.normalise(saved.request.values))
    assert submitted.request.confirmed == []


async def test_the_wizard_gets_what_was_typed(client: AsyncClient, bus: Bus) -> None:
    answer = await _post(client, go="wizard")
    assert answer.headers["location"] == "/saker/case-1/skjema/property"
    assert bus.of(SaveForm)[0].request.values["area"] == "12"
    assert not bus.of(SubmitCase)


async def test_a_retry_has_the_same_key_and_does_not_overwrite_the_draft(
    client: AsyncClient, bus: Bus, draft: CaseView
) -> None:
    await _post(client)
    bus.answer(GetCase, draft.model_copy(update={"version": 3, "values": {"valve_number": "V-1"}}))
    bus.open_session("after-a-new-login", KARI)
    await _post(client, "after-a-new-login")
    assert len({requested.key for requested in bus.of(CreateCase)}) == 1
    assert (len(bus.of(SaveForm)), len(bus.of(SubmitCase))) == (1, 2)


async def test_a_refusal_shows_the_saved_draft_with_the_reason(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(SubmitCase, RemoteRefusal("FirmNotApproved", "forbidden"))
    answer = await _post(client)
    assert answer.status_code == 403
    assert 'data-saved-at="/saker/case-1/rask" data-reason="' in answer.text
    assert re.search(r'name="area"[^>]* value="12"', answer.text)


async def test_an_outage_shows_the_answers_as_unsaved(client: AsyncClient, bus: Bus) -> None:
    bus.answer(CreateCase, RemoteRefusal("OutOfService", "unavailable"))
    answer = await _post(client)
    assert answer.status_code == 503
    assert "data-saved-at" not in answer.text
    assert re.search(r'name="area"[^>]* value="12"', answer.text)


async def test_a_form_is_not_sent_as_another_user(client: AsyncClient, bus: Bus) -> None:
    answer = await _post(client, whose="ola.firm-2")
    assert answer.headers["location"].startswith("/logg-inn")
    assert not bus.of(CreateCase)


@pytest.mark.parametrize(("unit", "area"), [("m2", "12"), ("dekar", None)])
async def test_a_stored_page_is_not_sent_with_another_unit(client, bus, unit, area):
    text = example("case-types.md", "yaml").replace("m²", unit).replace("1001", "900")
    old, new = CaseType(read_type(text)).view(clock.now()), RAIN_GARDEN.view(clock.now())
    bus.answer(GetCaseType, lambda asked: old if asked.version == 900 else new)
    answer = await _post(client, type_version="900")
    assert bus.of(SaveForm)[0].request.values["area"] == area
    assert bool(bus.of(SubmitCase)) == bool(area)
    assert ("Spørsmålet er endret" in answer.text) != bool(area)


@pytest.mark.parametrize("has_overflow", [True, False])
async def test_the_summary_shows_only_what_will_be_sent(client, bus, has_overflow):
    outlet = {"name": "outlet", "type": "text", "shown_when": {"has_overflow": ["yes"]}}
    fields = [RAIN_GARDEN.fields["has_overflow"], FieldView(**outlet, label=WORDS)]
    values = {"has_overflow": has_overflow, "outlet": "Til bekken"}
    show_case(bus, fields=fields, type="HIDDEN", status="draft", values=values)
    bus.answer(CheckCase, CheckView(complete=True, problems=[], steps_complete=[]))
    summary = await client.get("/saker/case-1/oppsummering", headers=by_cookie("kari"))
    assert ("Til bekken" in summary.text) == has_overflow


async def test_a_scanned_number_is_required_on_the_one_page(client, bus):
    answer = await client.post(PATH, data=FORM | {"valve_number": ""}, headers=by_cookie("kari"))

    assert 'id="f-valve_number-wrong"' in answer.text
    assert not bus.of(SubmitCase)


PHOTO = {"photos.files.valve_number": ("ventil.exe", b"MZ")}


async def test_an_outage_during_an_upload_leaves_the_form_to_be_sent_again(as_firm, bus):
    bus.answer(StartUpload, RemoteRefusal("OutOfService", "unavailable"))
    bus.answer(CheckCase, CheckView(complete=False, problems=[], steps_complete=[]))
    answer = await as_firm.post(PATH, data=FORM | {"valve_number": ""}, files=PHOTO)
    assert (answer.status_code, bus.of(SaveForm)) == (503, [])
    assert 'id="f-valve_number-wrong"' not in answer.text


async def test_a_refused_file_is_named_although_answers_are_missing_or_outdated(as_firm, bus):
    text = example("case-types.md", "yaml").replace("m²", "dekar").replace("1001", "900")
    old, new = CaseType(read_type(text)).view(clock.now()), RAIN_GARDEN.view(clock.now())
    bus.answer(GetCaseType, lambda asked: old if asked.version == 900 else new)
    bus.answer(StartUpload, RemoteRefusal("FileTypeNotAllowed", "invalid"))
    form = FORM | {"valve_number": "", "type_version": "900"}
    assert ".exe: " in (await as_firm.post(PATH, data=form, files=PHOTO)).text


@pytest.mark.parametrize(
    ("accuracy", "address"),
    [("25", "Kaien 2"), ("26", None), ("9" * 400, None)],
    ids=["near", "vague", "absurd"],
)
async def test_a_position_gets_an_address_that_is_surely_within_30_metres(
    as_firm, bus, register, accuracy, address
):
    register.return_value = AddressAnswer(source="kartverket", items=[hit("Kaien 2", 5)])
    form = {name: value for name, value in FORM.items() if not name.startswith("properties")}
    await as_firm.post(
        PATH, data=form | {"properties.0.position": "60.3931, 5.3277", "accuracy": accuracy}
    )
    assert bus.of(SaveForm)[0].request.values["properties"][0].get("address") == address


async def test_an_empty_optional_answer_is_folded_away(as_firm, bus):
    bus.answer(GetPrefilledAnswers, PrefilledAnswers(values={}))
    assert (
        'name="own_reference"'
        in (await as_firm.get(PATH)).text.partition("Dette melder du også")[2]
    )


async def test_a_warning_is_listed_by_its_field_and_is_no_reason_for_refusal(client, bus):
    warning = {"field": "area", "code": "far_away", "step": "x", "value": "12", "key": "k"}
    bus.answer(
        CheckCase, CheckView(complete=True, problems=[], steps_complete=[], warnings=[warning])
    )
    bus.answer(SubmitCase, RemoteRefusal("WarningsUnconfirmed", "invalid"))
    page = (await _post(client)).text
    assert 'id="f-area-wrong"' in page
    assert not re.search(r'data-reason="[^"]', page)


@pytest.mark.parametrize(("role", "is_offered"), [("applicant", True), ("field_worker", False)])
async def test_the_receipt_offers_another_form_to_users_who_may_apply(
    as_firm, bus, draft, role, is_offered
):
    bus.open_session("kari", KARI.model_copy(update={"roles": frozenset({role})}))
    bus.answer(
        GetCase, draft.model_copy(update={"status": "received", "submitted_at": clock.now()})
    )
    assert (PATH in (await as_firm.get("/saker/case-1/kvittering")).text) == is_offered
