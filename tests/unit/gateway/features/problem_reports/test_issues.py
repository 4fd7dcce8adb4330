"""The status page and problem reports, without login and while services are down."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest
from httpx import AsyncClient

from gateway.features.problem_reports.submission import secret_of
from gateway.platform.rpc import RemoteRefusal
from gateway.ui.releases import releases
from services.chassis import clock
from services.documents.contract.operations import CompleteUpload, StartPhoto
from services.notify.contract.operations.issues import FollowIssue, ListKnownIssues, ReportIssue
from services.notify.contract.types.issues import IssueProgress, KnownIssue, KnownIssues
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.incidents.test_incident_photos import FILES, document, upload
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
REFERENCE = "F-222222"
OWN_PAGE = f"/meld-feil/{REFERENCE}/{secret_of(REFERENCE)}"
FIREFOX = {"User-Agent": "Firefox/128.0"}


def progress() -> IssueProgress:
    return IssueProgress(
        reference=REFERENCE, reported_at=clock.now(), state="new", utility="fjordby"
    )


async def test_status_page_works_while_all_services_are_down(client: AsyncClient, bus: Bus) -> None:
    def working(tasks: list[dict[str, object]]) -> list[object]:
        return [each["name"] for each in tasks if each["works"]]

    page = await client.get("/status")
    assert page.status_code == 200
    assert "Noe virker ikke akkurat nå" in page.text
    reported = (await client.get("/api/v1/status")).json()
    assert (working(reported["tasks"]), reported["issues"]) == (["emergencies"], None)
    issue = KnownIssue(
        title={"nb": "Kartet er tomt"}, workaround={}, published_at=clock.now(), mended_at=None
    )
    bus.answer(ListKnownIssues, KnownIssues(items=[issue]))
    assert "Kartet er tomt" in (await client.get("/status")).text
    assert "Kartet er tomt" in (await client.get("/meld-feil")).text


async def test_report_records_the_page_without_its_secrets(client: AsyncClient, bus: Bus) -> None:
    bus.answer(ReportIssue, progress())
    page = (await client.get("/nyheter/avslutt/hemmelig-nokkel")).text
    [link] = re.findall(r'href="(/meld-feil\?[^"]+)"', page)
    assert "hemmelig-nokkel" not in link
    shown = (await client.get(link.replace("&amp;", "&"), headers=FIREFOX)).text
    assert all(words in shown for words in ("/nyheter/avslutt/…", "Firefox/128.0"))
    fields = dict(re.findall(r'name="(page|request_id)" value="([^"]*)"', shown))
    short = await client.post("/meld-feil", data={**fields, "text": ""}, headers=FIREFOX)
    assert short.status_code == 422
    assert "/nyheter/avslutt/…" in short.text
    form = {**fields, "text": "Knappen virker ikke", "email": "ola@hage.example"}
    sent = await client.post("/meld-feil", data=form, headers=FIREFOX)
    assert sent.headers["location"] == OWN_PAGE
    [requested] = [each.request for each in bus.of(ReportIssue)]
    assert (requested.seen.page, requested.seen.browser) == ("/nyheter/avslutt/…", "Firefox/128.0")
    assert re.fullmatch("[0-9a-f]{32}", requested.seen.request_id)


async def test_report_form_opens_from_a_truncated_url(client: AsyncClient, bus: Bus) -> None:
    for damaged in ("spor=3f9a%E2%80%A6", f"side=/{'x' * 400}"):
        assert (await client.get(f"/meld-feil?{damaged}")).status_code == 200


async def test_adding_a_picture_requires_the_reports_secret_url(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    bus.answer(FollowIssue, progress())
    bus.answer(StartPhoto, upload)
    bus.answer(CompleteUpload, document())
    assert (await client.get(f"{OWN_PAGE[:-1]}x")).status_code == 404
    for headers in ({}, by_cookie("kari")):
        sent = await client.post(f"{OWN_PAGE}/bilder", files=FILES, headers=headers)
        assert sent.headers["location"] == f"{OWN_PAGE}?bilde=mottatt"
    address = OWN_PAGE.replace("/meld-feil", "/api/v1/issues")
    assert (await client.post(f"{address}/photos", files=FILES)).status_code == 204
    assert [each.token for each in bus.of(StartPhoto)] == [""] * 3, "nobody sends it as a firm"
    bus.answer(FollowIssue, RemoteRefusal("IssueNotFound", "not_found"))
    assert (await client.get(OWN_PAGE)).status_code == 404


async def test_release_is_marked_new_for_30_days_or_until_read(
    client: AsyncClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    newest, came = releases()[0].title.nb, releases()[0].day
    monkeypatch.setattr(clock, "today", lambda: came + timedelta(days=30))
    assert "Nytt siden sist" not in (await client.get("/nytt")).text
    client.cookies.clear()
    monkeypatch.setattr(clock, "today", lambda: came + timedelta(days=29))
    first = await client.get("/nytt")
    assert newest in first.text
    assert "Nytt siden sist" in first.text
    assert "Nytt siden sist" not in (await client.get("/nytt")).text
