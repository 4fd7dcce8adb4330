"""Public notices on the front page, on their own page and in the RSS feed."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from xml.etree import ElementTree

import pytest
from httpx import AsyncClient

from services.chassis import clock
from services.notify.contract.events.public_notices import PublicNoticePublished
from services.notify.contract.operations.public_notices import GetPublicNotice, ListPublicNotices
from services.notify.contract.types.public_notices import (
    Corner,
    NoticeDesk,
    PublicNotices,
    PublicNoticeView,
)
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.utility import show_utility

pytestmark = pytest.mark.anyio
AT = datetime(2026, 3, 2, 8, 0, tzinfo=UTC)


def notice(notice_id: str, title: str, *, correction: bool = False) -> PublicNoticeView:
    """Build a public notice as notify returns it."""
    return PublicNoticeView(
        notice_id=notice_id,
        matter="1",
        kind="boil_water",
        correction=correction,
        area="Storgata",
        shapes=[[Corner(lat=60, lon=5), Corner(lat=60, lon=6), Corner(lat=61, lon=6)]],
        starts_at=AT,
        ends_at=None,
        title={"nb": title, "nn": f"{title} (nn)", "en": f"{title} (en)"},
        lead={"nb": "Kok det.", "nn": "Kok det!", "en": "Boil it."},
        note={"nb": "Gjelder <b>også</b> skolen."},
        advice={"nb": "Fosskok.\nAvkjøl.", "nn": "Fosskok.", "en": "Boil.\nCool."},
        published_at=AT,
        holds=True,
    )


async def test_feed_has_the_full_notice_in_the_requested_language(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(ListPublicNotices, PublicNotices(items=[notice("1", "Kok vannet")]))
    answer = await client.get("/api/v1/public-notices.rss", headers={"Accept-Language": "en"})
    item = ElementTree.fromstring(answer.content)[0].find("item")  # noqa: S314 - our own feed
    assert item is not None
    assert item.findtext("title") == "Kok vannet (en)"
    text = "Boil it.<br>\nGjelder &lt;b&gt;også&lt;/b&gt; skolen.<br>\nBoil.<br>\nCool."
    assert item.findtext("description") == text
    assert item.findtext("guid") == "http://localhost:8000/driftsmeldinger/1"


async def test_front_page_shows_active_notices_and_renders_without_them(
    client: AsyncClient, bus: Bus
) -> None:
    assert "driftsmeldinger/1" not in (await client.get("/")).text
    reported = notice("1", "Kok vannet")
    bus.answer(ListPublicNotices, PublicNotices(items=[reported]))
    facts = reported.model_dump(exclude={"published_at", "holds", "desk"})
    bus.deliver(PublicNoticePublished(**facts))
    assert 'href="/driftsmeldinger/1"' in (await client.get("/")).text
    assert {call.request.which for call in bus.of(ListPublicNotices)} == {"holding"}


@pytest.mark.parametrize(
    ("kind", "hours", "label"),
    [
        ("planned_closure", 48, "Planlagt"),
        ("changed_time", 48, "Planlagt"),
        ("planned_closure", -1, "Gjelder nå"),
        ("boil_water", 1, "Gjelder nå"),
    ],
)
async def test_a_shut_off_is_labelled_as_planned_until_it_starts(
    client: AsyncClient, bus: Bus, kind: str, hours: int, label: str
) -> None:
    changes = {"kind": kind, "starts_at": clock.now() + timedelta(hours=hours)}
    published = notice("1", "Storgata").model_copy(update=changes)
    bus.answer(GetPublicNotice, PublicNotices(items=[published]))
    page = (await client.get("/driftsmeldinger/1")).text
    assert [each for each in ("Planlagt", "Gjelder nå") if each in page] == [label]


async def test_corrected_notice_is_marked_below_its_correction(
    client: AsyncClient, bus: Bus
) -> None:
    matter = [notice("2", "Kok vannet i nord", correction=True), notice("1", "Kok vannet i sør")]
    bus.answer(GetPublicNotice, PublicNotices(items=matter))
    page = (await client.get("/driftsmeldinger/1")).text
    right, wrong = page.index("Kok vannet i nord</h1>"), page.index("Kok vannet i sør")
    assert right < page.index("Rettet senere.") < wrong
    assert "&lt;b&gt;også&lt;/b&gt;" in page
    area = (await client.get("/api/v1/public-notices/2/map")).json()["features"][0]["geometry"]
    assert area["coordinates"] == [[[5, 60], [6, 60], [6, 61], [5, 60]]]
    await client.get("/api/v1/public-notices/2/map?utility=vestvik")
    assert bus.of(GetPublicNotice)[-1].request.utility == "vestvik"


async def test_a_published_notice_cannot_be_edited(as_staff, bus):
    bus.answer(GetPublicNotice, PublicNotices(items=[notice("1", "Kok vannet")]))
    page = await as_staff.get("/driftsmeldinger/1/endre")
    assert page.headers["location"] == "/driftsmeldinger/1"


async def test_an_unreadable_area_is_explained(as_staff):
    form = {"kind": "boil_water", "area": "Storgata", "shapes": "ved skolen"}
    page = await as_staff.post("/driftsmeldinger/ny", data=form)
    assert "En linje har minst to punkter, et område minst tre." in page.text


@pytest.mark.parametrize("modules_off", [[], ["address_alerts"]])
async def test_a_draft_says_if_no_resident_gets_a_message(as_staff, bus, modules_off):
    show_utility(bus, modules_off=modules_off)
    flags = dict.fromkeys(("two_persons", "needs_another", "may_be_followed"), False)
    desk = NoticeDesk(revision=1, written_by="Liv", released_by=None, follow_ups=[], **flags)
    draft = notice("1", "Kok vannet").model_copy(update={"published_at": None, "desk": desk})
    bus.answer(GetPublicNotice, PublicNotices(items=[draft]))
    page = (await as_staff.get("/driftsmeldinger/1")).text
    assert ("Ingen innbyggere får SMS" in page) == bool(modules_off)
