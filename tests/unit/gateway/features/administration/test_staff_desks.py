"""Staff pages for the journal, the next case in a list, and approver absences."""

from __future__ import annotations

from datetime import datetime
from html import unescape

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.absences import ListAbsences
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.absences import Absences
from services.cases.contract.types.case import CasePage
from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.messages.paging import COMPLETE
from services.documents.contract.journals import JournalEntry, JournalPage
from services.documents.contract.operations import ListJournal, ListLegalBases
from services.documents.contract.types import DocumentView, LegalBases, ShieldingView
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio
SIGNED = by_cookie("staff")


def entry() -> JournalEntry:
    """Build a journal entry for a shielded letter."""
    held = ShieldingView(
        basis="B", reason="Navn", restriction="UO", shielded_at=clock.now(), shielded_by="Siri",
        ends_at=datetime(2027, 1, 1, tzinfo=OSLO),
    )  # fmt: skip
    letter = DocumentView(
        document_id="letter", case_id="case-1", filename="brev.pdf", kind="VEDTAK",
        state="accepted", size=1, sha256="", direction="outgoing", journal_type="U",
        title="Vedtak: avslag", dated_on=clock.today(), journal_number=3, uploaded_by="Siri",
        created_at=clock.now(), sent_at=clock.now(), shielding=held,
    )  # fmt: skip
    return JournalEntry(case_number="VA-2026-000001", document=letter)


async def test_journal_tab_links_to_its_documents_and_next_page(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("staff", SIGRID, "operator")
    bus.answer(ListJournal, JournalPage(items=[entry()], next="later"))
    page = (await staff_client.get("/journal?vis=uken", headers=SIGNED)).text
    assert 'href="/saker/case-1/dokumenter/letter">Vedtak: avslag' in page
    assert "vis=uken&amp;cursor=later" in page
    assert [each.request.view for each in bus.of(ListJournal)] == ["week"]


async def test_journal_download_includes_every_page_of_the_period(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("staff", SIGRID, "operator")
    other = entry().document.model_copy(update={"document_id": "other"})
    first = JournalPage(items=[entry()], next="two")
    second = JournalPage(items=[entry().model_copy(update={"document": other})])
    bus.answer(ListJournal, lambda asked: first if asked.is_first_page else second)
    basis = {"code": "B", "restriction": "UO", "reference": "fvl. § 19", "law": "LOV", "title": {}}
    bases = [{**basis, "restriction_title": {}}]
    bus.answer(ListLegalBases, LegalBases.model_validate({"items": bases}))
    days = "/journal?vis=dager&fra=2026-12-01&til=2026-12-07"
    page = (await staff_client.get(days, headers=SIGNED)).text
    address = unescape(page.partition('href="/api/v1/operator/journal.csv')[2].partition('"')[0])
    file = await staff_client.get(f"/api/v1/operator/journal.csv{address}", headers=SIGNED)
    heading, *lines = file.content.decode("utf-8-sig").splitlines()
    assert heading.startswith("Saksnummer;Dokumentnummer;Type;Tittel;")
    assert len(lines) == 2
    assert lines[0].startswith("VA-2026-000001;3;Utgående;Vedtak: avslag;brev.pdf;")
    assert "fvl. § 19;2026-12-31" in lines[0], "the last day, not the midnight after it"
    asked = [each.request for each in bus.of(ListJournal)][1:]
    output = [(each.view, str(each.since), str(each.until), each.cursor) for each in asked]
    assert output == [("period", "2026-12-01", "2026-12-07", each) for each in (COMPLETE, "two")]


async def test_next_case_is_the_following_one_that_is_still_waiting(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("staff", SIGRID, "operator")
    case = show_case(bus)
    listed = [case.model_copy(update={"case_id": name}) for name in ("first", "third", "fourth")]
    bus.answer(ListCases, CasePage(items=listed))
    assert (
        'href="/neste?sak=case-1"' in (await staff_client.get("/saker/case-1", headers=SIGNED)).text
    )
    for requested, leads_to in (
        ("sak=first&etter=second&etter=third&etter=fourth", "/saker/third"),
        ("sak=fourth", "/saker/first"),
        ("sak=gone", "/saker/first"),
    ):
        address = f"/neste?vis=godkjenning&sort=due&{requested}"
        answer = await staff_client.get(address, headers=SIGNED)
        assert (answer.status_code, answer.headers["location"]) == (303, leads_to)
    assert {tuple(each.request.status) for each in bus.of(ListCases)} == {("awaiting_approval",)}
    bus.answer(ListCases, CasePage(items=listed[:1]))
    answer = await staff_client.get("/neste?vis=mine&sak=first", headers=SIGNED)
    assert answer.headers["location"] == "/?vis=mine"


async def test_absences_are_shown_with_their_substitutes(
    staff_client: AsyncClient, bus: Bus
) -> None:
    approver = SIGRID.model_copy(update={"roles": frozenset({"approver"})})
    bus.open_session("staff", approver, "operator")
    arne, grete = ({"person_id": name, "name": name} for name in ("Arne", "Grete"))
    away = {"person": grete, "stand_in": arne, "starts_on": "2026-12-24", "ends_on": "2026-12-30"}
    found = {"items": [away], "approvers": [arne, grete]}
    bus.answer(ListAbsences, Absences.model_validate(found))
    page = (await staff_client.get("/fravar", headers=SIGNED)).text
    assert "24. desember 2026 til 30. desember 2026. Stedfortreder: Arne" in page
    proposal = {"outcome": "approved", "text": "Greit", "proposed_by": arne}
    waiting = {"status": "awaiting_approval", "away": [away], "proposal": proposal}
    show_case(bus, **waiting, waits_for_absent=True)
    page = (await staff_client.get("/saker/case-1", headers=SIGNED)).text
    assert "Grete er borte til og med 30. desember 2026. Stedfortreder: Arne" in page
    assert "Spør den som er borte" in page
