"""Messages and files sent after submission are shown on the case to the firm and staff."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from typing import Any

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.dialogue import ListMessages
from services.cases.contract.types.case import TimelineEntry
from services.cases.contract.types.dialogue import Dialogue, DialogueEntry
from services.chassis import clock
from tests.support.markup import compact
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.people import KARI, SIGRID, by_cookie

pytestmark = pytest.mark.anyio
STOP = "Grunneieren har trukket tillatelsen. Ikke godkjenn ennå."
BEING_HANDLED = "Dere får beskjed når noe skjer"


def _entry(action: str, **facts: Any) -> TimelineEntry:
    at = clock.now()
    return TimelineEntry(at=at, action=action, status="in_progress", by="Kari", facts=facts)


MORE = _entry("supplement", letter=0, text=STOP, document_ids=[])
ANSWER = _entry("supplement", letter=1, document_ids=[])
ABOUT_IT = _entry("refer", case_id="case-2", number="2026/2", type_title=WORDS)


async def test_firm_and_staff_see_later_submissions(
    client: AsyncClient, staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    bus.open_session("sigrid", SIGRID, "operator")
    show_case(bus, MORE, ANSWER, ABOUT_IT)
    firms = (await client.get("/saker/case-1", headers=by_cookie("kari"))).text
    show_case(bus, MORE, ANSWER, ABOUT_IT, standing="utility")
    staffs = (await staff_client.get("/saker/case-1", headers=by_cookie("sigrid"))).text
    for page in (firms, staffs):
        assert STOP in page
        assert '<a href="/saker/case-2">Melding, sak 2026/2</a>' in page
        assert compact(page).count("Svar på mangelbrev</p>") == 1, (
            "only what answers a letter is called so"
        )


def _said(*messages: tuple[str, str]) -> Dialogue:
    items = [
        DialogueEntry.model_validate(
            {
                "message_id": f"m{number}",
                "number": number,
                "kind": kind,
                "text": "Hei",
                "document_ids": [],
                "side": side,
                "by": {"person_id": "p", "name": "P"},
                "firm": None,
                "at": clock.now(),
                "seen": True,
                "read_by": [],
            }
        )
        for number, (side, kind) in enumerate(messages, 1)
    ]
    return Dialogue(items=items)


@pytest.mark.parametrize(
    ("messages", "waits"),
    [
        ([("utility", "question")], True),
        ([("utility", "question"), ("firm", "answer")], False),
        ([("firm", "question"), ("utility", "answer")], False),
        ([], False),
    ],
)
async def test_open_question_replaces_the_nothing_to_do_notice(
    client: AsyncClient, bus: Bus, messages: Sequence[tuple[str, str]], waits: bool
) -> None:
    bus.open_session("kari", KARI)
    bus.answer(ListMessages, _said(*messages))
    show_case(bus)
    page = (await client.get("/saker/case-1", headers=by_cookie("kari"))).text
    assert (BEING_HANDLED in page) is not waits
    assert ("Vi har spurt dere om noe" in page) is waits


async def test_read_only_firm_gets_no_message_form(client: AsyncClient, bus: Bus) -> None:
    bus.open_session("kari", KARI)
    bus.answer(ListMessages, _said())
    for standing, writes in (("contribute", True), ("read", False)):
        show_case(bus, standing=standing)
        page = (await client.get("/saker/case-1", headers=by_cookie("kari"))).text
        assert ('action="/saker/case-1/melding"' in page) is writes


async def test_earlier_message_does_not_answer_a_later_question(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    requested = _said(("utility", "question"))
    bus.answer(ListMessages, requested)
    for minutes, waits in ((-1, True), (1, False)):
        at = requested.items[0].at + timedelta(minutes=minutes)
        show_case(bus, MORE.model_copy(update={"at": at}))
        page = (await client.get("/saker/case-1", headers=by_cookie("kari"))).text
        assert ("Vi har spurt dere om noe" in page) is waits


async def test_letter_answers_and_appeals_are_not_listed_as_unsolicited(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    appeal = {
        "text": "Uenig",
        "by": {"person_id": "kari", "name": "Kari"},
        "received_at": clock.now(),
        "state": "in_time",
        "status_before": "refused",
        "case_number": "2026/2",
    }
    show_case(bus, ANSWER, ABOUT_IT, status="appealed", appeal=appeal)
    page = await client.get("/saker/case-1", headers=by_cookie("kari"))
    assert (page.status_code, "sendt-senere-tittel" in page.text) == (200, False)
