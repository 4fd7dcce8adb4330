"""A utility's own manual chapters: editing, comparison with the defaults, and questions."""

from __future__ import annotations

import base64
import re
from typing import Any

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import ServiceUnavailable
from gateway.ui.manual.shipped import fingerprint
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.chassis import clock
from services.chassis.messages import Nothing
from services.documents.contract.manual import PrintedManual
from services.documents.contract.operations import PrintManual
from services.notify.contract.events.manual import ManualChanged
from services.notify.contract.operations.manual import (
    ListManualChapters,
    ListManualQuestions,
    ListManualVersions,
    NoteManualQuestion,
    SettleManualQuestion,
    WriteManualChapter,
)
from services.notify.contract.types.manual import (
    ManualChapter,
    ManualChapters,
    ManualQuestion,
    ManualQuestions,
    ManualVersions,
)
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.public_files.test_public_files import EDITOR
from tests.unit.gateway.people import by_cookie

pytestmark = pytest.mark.anyio
RAVN = by_cookie("ravn")


def own(slug: str, title: str, text: str, **more: Any) -> ManualChapter:
    """Build a chapter written by the utility's editor."""
    facts: dict[str, Any] = {
        "version": 3,
        "portal": "contractor",
        "part": "follow",
        "asked_as": {},
        "shipped": fingerprint(slug),
        "dropped": False,
        "written_at": clock.now(),
        "written_by": "Ravn",
    }
    return ManualChapter(slug=slug, title={"nb": title}, text={"nb": text}, **{**facts, **more})


@pytest.fixture(autouse=True)
def _known(bus: Bus) -> None:
    bus.open_session("ravn", EDITOR, "operator")
    bus.answer(ListManualChapters, ManualChapters(items=[]))
    bus.answer(ListManualQuestions, ManualQuestions(items=[]))
    bus.answer(ListManualVersions, ManualVersions(items=[]))


async def test_edited_chapter_is_shown_searchable_and_cached(client: AsyncClient, bus: Bus) -> None:
    found = (await client.get("/hjelp?q=hva er festeavgift")).text
    assert "Vi fant ikke noe" in found
    assert [each.request.words for each in bus.of(NoteManualQuestion)] == ["hva er festeavgift"]
    fees = own("gebyrer", "Gebyrer", "# For kaien\n\nDet koster.", asked_as={"nb": "festeavgift"})
    starting = own("kom-i-gang", "Velkommen til oss", "Ring Kari.")
    bus.answer(ListManualChapters, ManualChapters(items=[fees, starting]))
    bus.deliver(ManualChanged(slug="gebyrer", number=1, dropped=False))
    found = (
        await client.get("/hjelp?q=hva er festeavgift", headers={"Accept-Language": "en"})
    ).text
    assert re.findall(r'class="cover" href="([^"]+)"', found)[0] == "/hjelp/gebyrer"
    contents = (await client.get("/hjelp")).text
    assert contents.index("Velkommen til oss") < contents.index("Gebyrer")
    assert (contents.count("Velkommen til oss"), contents.count("Gebyrer")) == (1, 1)
    await client.get("/hjelp?q=parkeringsbot&takk=1")
    assert len(bus.of(NoteManualQuestion)) == 1, "what was noted is not asked once more"
    bus.answer(ListManualChapters, ServiceUnavailable("notify"))
    bus.deliver(ManualChanged(slug="gebyrer", number=2, dropped=False))
    assert "Oppdatert" in (await client.get("/hjelp/kom-i-gang")).text
    assert (await client.get("/hjelp/sende-inn")).status_code == 200


async def test_editor_sees_questions_and_changed_chapters(
    staff_client: AsyncClient, bus: Bus
) -> None:
    requested = ManualQuestion(
        portal="contractor", words="hva koster det", times=4, asked_at=clock.now()
    )
    bus.answer(ListManualQuestions, ManualQuestions(items=[requested]))
    old = own("nedetid", "Nedetid hos oss", "Om natta.", shipped="an older text")
    fresh = own("nyheter", "Nyhetene våre", "Les dem.")
    bus.answer(ListManualChapters, ManualChapters(items=[old, fresh]))
    bus.answer(ListManualVersions, ManualVersions(items=[]))
    desk = (await staff_client.get("/hjelpesider", headers=RAVN)).text
    assert "4 ganger" in desk
    assert desk.count("Portalens tekst er endret") == 1
    page = (await staff_client.get("/hjelpesider/nedetid", headers=RAVN)).text
    assert "Portalens tekst er endret" in page
    assert 'Under <a href="/nedetid">' in page, "the portal's own, to compare with"
    shipped = (await staff_client.get("/hjelpesider/vakt", headers=RAVN)).text
    current = (await staff_client.get("/hjelpesider/nyheter", headers=RAVN)).text
    assert "Portalens tekst er endret" not in current
    assert "# Når telefonen ringer" in shipped
    assert 'value="akutt hendelse, alarm' in shipped


async def test_answering_a_question_creates_a_searchable_chapter(
    staff_client: AsyncClient, bus: Bus
) -> None:
    address = "/hjelpesider/ny?portal=contractor&sporsmal=hva koster det"
    page = (await staff_client.get(address, headers=RAVN)).text
    assert 'value="Hva koster det"' in page
    bus.answer(WriteManualChapter, own("hva-koster-det", "Hva koster det", "Ingenting."))
    bus.answer(SettleManualQuestion, Nothing())
    fields = {
        "place": "contractor:apply",
        "title.nb": "Hva koster det",
        "text.nb": "Ingenting.",
        "asked_as.nb": "hva koster det",
        "asked": "hva koster det",
        "asked_on": "contractor",
        "seen": "nothing",
    }
    assert 'name="seen" value="nothing"' in page
    sent = await staff_client.post("/hjelpesider/ny", data=fields, headers=RAVN)
    assert sent.headers["location"] == "/hjelpesider/hva-koster-det"
    [written] = [each.request for each in bus.of(WriteManualChapter)]
    assert (written.slug, written.part, written.seen) == ("hva-koster-det", "apply", "nothing")
    assert [each.request.words for each in bus.of(SettleManualQuestion)] == ["hva koster det"]
    seen = await staff_client.post("/hjelpesider/vakt/forhandsvis", data=fields, headers=RAVN)
    assert seen.text.count("<h1>Hva koster det</h1>") == 1
    await staff_client.post("/hjelpesider/ny", data=fields | {"title.nb": "Nedetid"}, headers=RAVN)
    assert bus.of(WriteManualChapter)[-1].request.slug == "nedetid-2", "the portal's own stays"


async def test_pdf_is_cached_by_content_and_filtered_by_role(
    client: AsyncClient, staff_client: AsyncClient, bus: Bus
) -> None:
    bus.answer(PrintManual, PrintedManual(pdf=base64.b64encode(b"%PDF").decode()))
    for _ in range(2):
        printed = await client.get("/api/v1/manual.pdf", headers={"Accept-Language": "nn"})
    assert (printed.content, printed.headers["content-type"]) == (b"%PDF", "application/pdf")
    [requested] = [each.request for each in bus.of(PrintManual)]
    assert (requested.language, requested.home) == ("nn", "http://localhost:8000")
    bus.answer(ListManualChapters, ManualChapters(items=[own("nyheter", "Våre", "{{freeze}}Les.")]))
    bus.deliver(ManualChanged(slug="nyheter", number=1, dropped=False))
    await staff_client.get("/api/v1/manual.pdf", headers=RAVN)
    written = {
        each.title: each.text
        for part in bus.of(PrintManual)[-1].request.parts
        for each in part.chapters
    }
    assert written["Våre"] == "Les."
    assert "Saksbehandling" not in written, "it is no editor's work"


async def test_a_shipped_chapter_can_be_rewritten_for_the_first_time(as_staff, bus):
    bus.deliver(ManualChanged(slug="gebyrer", number=1, dropped=False), utility="vestvik")
    await as_staff.post(
        "/hjelpesider/kom-i-gang",
        data={"title.nb": "Velkommen", "text.nb": "Ring Kari.", "seen": ""},
    )
    assert [each.request.slug for each in bus.of(WriteManualChapter)] == ["kom-i-gang"]


async def test_a_chapter_in_an_unknown_part_is_listed_once_and_found(client, as_staff, bus):
    bus.answer(
        ListManualChapters,
        ManualChapters(items=[own("kaien", "Kaien", "Festeavgift.", part="gone")]),
    )
    for query in ("", "festeavgift"):
        rows = (await client.get(f"/api/v1/manual?q={query}")).json()["items"]
        assert [each["heading"] for each in rows if each["slug"] == "kaien"] == [""]
    assert (await as_staff.get("/hjelpesider/kaien")).status_code == 200


async def test_the_staff_manual_does_not_depend_on_the_catalogue(as_staff, bus):
    assert ((await as_staff.get("/hjelp")).status_code, bus.of(ListCaseTypes)) == (200, [])


async def test_a_number_sign_without_a_space_starts_no_section(client, bus):
    bus.answer(
        ListManualChapters,
        ManualChapters(items=[own("kaien", "Kaien", "# Pris\n\n#1 er festeavgift.")]),
    )
    assert (await client.get("/api/v1/manual?q=festeavgift")).json()["items"][0][
        "heading"
    ] == "Pris"
