"""The installed app: its manifest, its jobs without a connection, and what logging out clears."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.journeys.cases import complete_draft, submitted
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.visitor import Visitor
from tests.support.waiting import until

PHONE: Any = {"width": 390, "height": 844}
PHOTO = "grøft med posisjon.jpg"
FIRST_LOAD_BYTES = 120_000
HAS_JOB = """async (id) => {
  for (const cacheName of await caches.keys()) {
    const page = await caches.match("/uten-nett", { cacheName, ignoreVary: true });
    if ((await page?.text())?.includes(id)) return Boolean(navigator.serviceWorker.controller);
  }
  return false;
}"""
STORED = """async () => {
  const count = (name) => new Promise((done) => {
    const opening = indexedDB.open(name);
    opening.onsuccess = () => {
      const counting = opening.result.transaction(name).objectStore(name).count();
      counting.onsuccess = () => { opening.result.close(); done(counting.result); };
    };
  });
  const pages = (await caches.keys()).filter((name) => name !== "pages:");
  return { photos: await count("photos"), pages: pages.length };
}"""
RECEIVED = "performance.getEntries().reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0)"
HAS_PUBLIC_PAGES = "caches.match('/uten-nett', { ignoreVary: true }).then(Boolean)"


def go_offline_with(phone: Window, case_id: str) -> None:
    """Wait until the job is stored on the phone, then open the app without a connection."""
    until(lambda: phone.page.evaluate(HAS_JOB, case_id), what="the job on the phone")
    phone.page.context.set_offline(True)
    phone.open("/saker")
    expect(phone.page.get_by_role("heading", level=1)).to_have_text("Ingen forbindelse")


def take_photo(phone: Window, case_id: str, photo: Path) -> None:
    job = phone.page.locator(f"#jobb-{case_id}")
    job.locator("input[capture]").set_input_files(photo)
    expect(job.locator(".file")).to_contain_text("Ligger på telefonen")


def test_first_load_is_small_and_the_portal_is_installable(new_client: NewWindow) -> None:
    visitor = new_client(viewport=PHONE, service_workers="allow")
    visitor.open("/")
    until(lambda: visitor.page.evaluate(HAS_PUBLIC_PAGES), what="the offline pages")
    assert 50_000 < visitor.page.evaluate(RECEIVED) <= FIRST_LOAD_BYTES

    found = visitor.page.context.new_cdp_session(visitor.page).send("Page.getAppManifest")
    assert found["errors"] == []
    manifest = visitor.page.request.get(found["url"]).json()
    assert (manifest["start_url"], manifest["display"]) == ("/saker", "standalone")
    assert [icon["sizes"] for icon in manifest["icons"]] == ["192x192", "512x512"]
    for icon in manifest["icons"]:
        assert visitor.page.request.get(visitor.url + icon["src"]).body().startswith(b"\x89PNG")


def test_photos_taken_offline_reach_the_draft_the_checklist_or_a_message(
    new_client: NewWindow, testbed: Description, approved_case: str, inputs: dict[str, Path]
) -> None:
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        moved_on = complete_draft(firm, "RORM")
        draft = firm.post("/cases", {"type": "RORM"})["case_id"]
        phone = new_client(viewport=PHONE, service_workers="allow")
        phone.log_in(*FIRM_ADMIN)
        go_offline_with(phone, draft)
        expect(phone.page.locator("#saved-at")).to_contain_text("lagret på telefonen for 1 minutt")
        for case_id in (draft, approved_case, moved_on):
            take_photo(phone, case_id, inputs[PHOTO])
        until(lambda: submitted(firm, moved_on), what="the colleague's submission")

        phone.page.context.set_offline(False)
        phone.open("/katalog")
        until(lambda: phone.page.evaluate(STORED)["photos"] == 0, what="the deliveries")
        assert len(firm.get(f"/cases/{draft}")["values"]["photos"]) == 1
        checklist = firm.get(f"/cases/{approved_case}/checklist")["items"]
        assert len(checklist[0]["document_ids"]) == 1
        [message] = firm.get(f"/cases/{moved_on}/messages")["items"]
        assert message["text"].startswith("Bilde fra arbeidsstedet")
        assert len(message["document_ids"]) == 1


def test_logging_out_asks_about_unsent_photos_and_clears_the_phone(
    new_client: NewWindow, testbed: Description, inputs: dict[str, Path]
) -> None:
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        draft = firm.post("/cases", {"type": "RORM"})["case_id"]
    phone = new_client(service_workers="allow")
    phone.log_in_anew(*FIRM_ADMIN)
    go_offline_with(phone, draft)
    take_photo(phone, draft, inputs[PHOTO])

    with phone.page.expect_event("dialog") as requested:
        phone.page.once("dialog", lambda dialog: dialog.dismiss())
        phone.log_out()
    assert "ikke sendt" in requested.value.message
    assert phone.page.evaluate(STORED) == {"photos": 1, "pages": 1}

    phone.page.once("dialog", lambda dialog: dialog.accept())
    phone.log_out()
    assert phone.page.evaluate(STORED) == {"photos": 0, "pages": 0}
    phone.page.context.set_offline(False)
    expect(phone.page.locator("body:not([data-signed-in])")).to_be_attached()


def test_logging_out_everywhere_also_clears_this_phone(
    new_client: NewWindow, testbed: Description, inputs: dict[str, Path]
) -> None:
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        draft = firm.post("/cases", {"type": "RORM"})["case_id"]
    phone = new_client(service_workers="allow")
    phone.log_in_anew(*FIRM_ADMIN)
    go_offline_with(phone, draft)
    take_photo(phone, draft, inputs[PHOTO])
    phone.page.context.route("**/uploads", lambda upload: upload.abort())
    phone.page.context.set_offline(False)
    phone.open("/min-side/sikkerhet")
    assert phone.page.evaluate(STORED)["photos"] == 1

    phone.page.once("dialog", lambda dialog: dialog.accept())
    phone.press("Logg ut overalt")
    expect(phone.page.locator("body:not([data-signed-in])")).to_be_attached()
    assert phone.page.evaluate(STORED) == {"photos": 0, "pages": 0}
