"""The staff case page: the main action, where it leads, and what is shown around the case."""

from __future__ import annotations

import re
from typing import Any

import pytest
from httpx import AsyncClient

from gateway.features.cases.main_action import main_action
from gateway.features.cases.photo_distances import photo_distances
from services.cases.contract.operations.context import ReportPresence
from services.cases.contract.operations.decisions import ProposeDecision
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.endings import AcceptNotice
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CasePage
from services.cases.contract.types.context import Colleagues
from services.cases.contract.types.parties import PersonRef
from services.chassis import clock
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.contract.operations import ListDocuments
from services.documents.contract.types import DocumentList
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.people import KARI, SIGRID, by_cookie
from tests.unit.gateway.ui.test_document_names import document

pytestmark = pytest.mark.anyio
SIGNED = by_cookie("staff")
GEIR = PersonRef(person_id="geir", name="Geir <Berg>")
PROPOSAL = {"outcome": "approved", "text": "Traseen er godtatt."}
RETURNED = {"proposal": PROPOSAL}


@pytest.fixture(autouse=True)
def signed_in(bus: Bus) -> None:
    bus.open_session("staff", SIGRID, "operator")


def allowed(*names: str) -> list[dict[str, Any]]:
    return [{"name": name, "enabled": True} for name in names]


@pytest.mark.parametrize(
    ("status", "actions", "more", "expected"),
    [
        ("received", "assign", {}, "assign"),
        ("received", "assign", {"caseworker": GEIR}, None),
        ("received", "assign accept_notice close", {"case_class": "notice"}, "accept_notice"),
        ("received", "assign close", {"case_class": "notice"}, "close"),
        ("in_progress", "close propose_decision", {}, "propose_decision"),
        ("in_progress", "accept_notice propose_decision", RETURNED, "propose_decision"),
        ("awaiting_approval", "assign decide", {}, "decide"),
        ("awaiting_approval", "assign take_back_proposal", {}, None),
        ("approved", "close", {"case_class": "notice"}, None),
        ("appealed", "prepare_appeal overturn_decision", {}, "prepare_appeal"),
    ],
)  # fmt: skip
def test_main_action_follows_status_and_allowed_actions(
    bus: Bus, status: str, actions: str, more: dict[str, Any], expected: str | None
) -> None:
    case = show_case(bus, status=status, actions=allowed(*actions.split()), **more)
    chosen = main_action(case, SIGRID)
    assert (chosen and chosen.name) == expected


@pytest.mark.parametrize(
    ("listed", "query", "expected"),
    [
        (["case-2", "case-3"], "vis=mine&etter=case-3", "case-3"),
        (["case-2"], "sak=case-1", "case-2"),
        ([], "sak=case-1", "case-1"),
        (None, "sak=case-1", "case-1"),
        (["case-2"], "status=nonsense", "case-1"),
    ],
)
async def test_main_action_leads_to_the_next_case_or_else_stays(
    staff_client: AsyncClient, bus: Bus, listed: list[str] | None, query: str, expected: str
) -> None:
    case = show_case(bus)
    bus.answer(AcceptNotice, case)
    if listed is not None:
        rows = [case.model_copy(update={"case_id": case_id}) for case_id in listed]
        bus.answer(ListCases, CasePage(items=[*rows]))
    sent = await staff_client.post(
        "/saker/case-1/til-etterretning", data={"next_in": query}, headers=SIGNED
    )
    assert sent.headers["location"] == f"/saker/{expected}?ferdig=case-1"


async def test_without_scripts_the_first_press_opens_a_form_that_needs_input(
    staff_client: AsyncClient, bus: Bus
) -> None:
    show_case(bus, actions=allowed("propose_decision"))
    closed = await staff_client.get("/saker/case-1", headers=SIGNED)
    assert 'form="skjema-foresla" name="open_form"' in closed.text
    pressed = {"open_form": "sak=case-1", "text": "Begynt"}
    opened = await staff_client.post("/saker/case-1/foresla", data=pressed, headers=SIGNED)
    assert 'form="skjema-foresla" name="next_in"' in opened.text
    assert re.search(r"<details[^>]* open>\s*<summary>Foreslå vedtak", opened.text)
    assert (">Begynt</textarea>" in opened.text, bus.of(ProposeDecision)) == (True, [])


async def test_approver_reads_the_proposal_when_the_letter_is_unavailable(
    staff_client: AsyncClient, bus: Bus
) -> None:
    show_case(bus, status="awaiting_approval", actions=allowed("decide"), proposal=PROPOSAL)
    page = (await staff_client.get("/saker/case-1", headers=SIGNED)).text
    assert "Traseen er godtatt." in page.partition("Brevet kan ikke vises nå")[2]


async def test_presence_is_renewed_and_withdrawn(staff_client: AsyncClient, bus: Bus) -> None:
    bus.answer(ReportPresence, Colleagues(items=[GEIR]))
    address = "/saker/case-1/tilstede"
    renewed = await staff_client.post(address, data={}, headers=SIGNED)
    await staff_client.post(address, data={"leaving": "yes"}, headers=SIGNED)
    assert "Har også saken åpen: Geir &lt;Berg&gt;" in renewed.text
    assert [each.request.present for each in bus.of(ReportPresence)] == [True, False]


async def test_ambiguous_mention_lists_the_names_and_retains_the_note(
    staff_client: AsyncClient, bus: Bus
) -> None:
    show_case(bus)
    error = FieldError(field="text", code="mention_ambiguous", facts={"names": "Geir A, Geir B"})
    bus.answer(SendMessage, InvalidRequest(errors=[error]))
    note = {"note_text": "@Geir?"}
    page = (await staff_client.post("/saker/case-1/notat", data=note, headers=SIGNED)).text
    assert bus.of(SendMessage)[0].request.strict_mentions
    assert "passer på flere: Geir A, Geir B." in page
    assert ">@Geir?</textarea>" in page


async def test_accepted_notice_is_not_called_approved_in_either_portal(
    staff_client: AsyncClient, client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    accepted = {"status": "approved", "waiting_on": "nobody", "order_kinds": ["inspection"]}
    show_case(bus, **accepted, case_class="notice", noted=True)
    for browser, session in ((staff_client, "staff"), (client, "kari")):
        page = (await browser.get("/saker/case-1", headers=by_cookie(session))).text
        assert "Meldingen er tatt til etterretning" in page
        assert not re.search("Godkjent|Saken er godkjent", page)


@pytest.mark.parametrize(
    ("positions", "expected"),
    [
        ([{"lat": 60.001, "lon": 5.0}], {"near": 111}),
        ([{"lat": 61.0, "lon": 5.0}, {"lat": 60.0, "lon": 5.001}], {"near": 56}),
        ([{}], {}),
    ],
)
def test_photo_distance_is_to_the_nearest_property(
    bus: Bus, positions: list[dict[str, float]], expected: dict[str, int]
) -> None:
    photos = [{"document_id": "near", "lat": 60.0, "lon": 5.0}, {"document_id": "unplaced"}]
    item = {"item": "photos", "label": WORDS, "kind": "BILDE", "required": True}
    case = show_case(
        bus,
        properties=[{"kommunenr": "4601", "gnr": 1, "bnr": 1, **each} for each in positions],
        checklist={"items": [{**item, "status": "delivered", "taken": photos}]},
    )
    assert photo_distances(case) == expected


async def test_checker_sees_a_delivered_photo_with_its_distance(
    staff_client: AsyncClient, bus: Bus
) -> None:
    photo = document(1, "<grøft>.jpg", "ANNET", b"").model_copy(
        update={"media_type": "image/jpeg", "pages": None, "sent_at": clock.now()}
    )
    item = {
        "item": "photos",
        "label": WORDS,
        "kind": "BILDE",
        "required": True,
        "status": "delivered",
        "delivered_at": clock.now(),
        "document_ids": [photo.document_id],
        "taken": [{"document_id": photo.document_id, "lat": 60.0, "lon": 5.0}],
    }
    place = {"kommunenr": "4601", "gnr": 1, "bnr": 1, "lat": 60.001, "lon": 5.0}
    show_case(bus, status="completion_reported", properties=[place], checklist={"items": [item]})
    bus.answer(ListDocuments, DocumentList(items=[photo]))
    page = (await staff_client.get("/saker/case-1", headers=SIGNED)).text
    delivered = page.partition('class="delivered-picture"')[2].partition("</p>")[0]
    for part in ('<img class="thumb"', "&lt;grøft&gt;.jpg", "111 m fra eiendommen"):
        assert part in delivered
