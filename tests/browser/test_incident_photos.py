"""Emergency photos are uploaded after the report, never delay it, and reach the duty officer."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import Page, expect

from tests.browser import notice
from tests.browser.conftest import NewWindow
from tests.browser.maps import PLACE, SIZES, look
from tests.journeys.conftest import STAFF
from tests.support.waiting import until

PHOTO = "grøft med posisjon.jpg"
SHOWN = "[...document.querySelectorAll('.pictures img')].filter((img) => img.naturalWidth).length"


def fill_report(page: Page) -> None:
    """Fill in a minimal report."""
    page.fill("[name=description]", "Vann spruter opp av asfalten.")
    page.fill('[name="place.address"]', "Eksempelveien 14")
    notice.choose(page, "severity", "2")
    page.fill('[name="reporter.name"]', "Ada Rørvik")
    page.fill('[name="reporter.phone"]', "90 00 00 01")


def test_photos_are_uploaded_when_the_connection_allows(
    new_client: NewWindow, inputs: dict[str, Path]
) -> None:
    visitor = new_client(viewport=SIZES[0])
    page = visitor.page
    visitor.open("/akutt")
    page.locator("[data-photos] input[type=file]").last.set_input_files(inputs[PHOTO])
    box = page.locator("[data-photos]")
    expect(box).to_contain_text("Sendes når meldingen har kommet fram")
    look(page, "bilder-1-skjema")
    fill_report(page)
    page.route("**/photos", lambda photo: photo.abort())
    page.get_by_role("button", name="Send og varsle vakten").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Meldingen er mottatt")
    expect(box).to_contain_text("Ligger på telefonen")
    page.reload()
    expect(box).to_contain_text("Ligger på telefonen")
    look(page, "bilder-2-venter")
    reference = page.url.split("/akutt/")[1].split("/")[0]

    duty = new_client("operator", viewport=SIZES[0], geolocation=PLACE, permissions=["geolocation"])
    duty.log_in(*STAFF["duty"], at=f"/hendelser/{reference}")
    expect(duty.page.locator("html[data-live=on]")).to_be_attached()
    page.unroute("**/photos")
    page.evaluate("dispatchEvent(new Event('online'))")
    expect(box).to_contain_text("Levert")
    expect(page.locator("#photos")).to_be_hidden()
    pictures = duty.page.locator(".pictures li")
    expect(pictures).to_contain_text("Ada Rørvik")
    until(lambda: duty.page.evaluate(SHOWN) == 1, what="the reporter's photo")
    duty.page.evaluate("document.querySelector('.pictures img').dataset.seen = 'yes'")

    own = duty.page.locator("[data-photos]")
    own.locator("[data-with-place]").check(force=True)
    own.locator("input[type=file]").first.set_input_files(inputs[PHOTO])
    expect(pictures).to_have_count(2)
    expect(pictures.last).to_contain_text("(60.39292, 5.32210)")
    until(lambda: duty.page.evaluate(SHOWN) == 2, what="the officer's own")
    assert duty.page.locator("[data-seen]").count() == 1, "a photo is fetched once"
    log = duty.page.locator("#hendelse-logg")
    expect(log.get_by_text("Bilde", exact=True)).to_have_count(2)
    pictures.first.locator("a").first.click()
    look(duty.page, "bilder-3-vakt")
    pictures.first.locator("summary").click()
    pictures.first.get_by_role("button", name="Slett bildet").click()
    expect(pictures).to_have_count(1)
    expect(log).to_contain_text("Fjernet et bilde")


def test_without_scripts_a_photo_is_added_on_the_receipt(
    new_client: NewWindow, inputs: dict[str, Path]
) -> None:
    visitor = new_client(java_script_enabled=False)
    visitor.open("/akutt")
    fill_report(visitor.page)
    visitor.press("Send og varsle vakten")
    visitor.page.set_input_files("[name=photo]", inputs[PHOTO])
    visitor.press("Send bildet")
    expect(visitor.page.locator("main")).to_contain_text("Bildet er mottatt.")
    expect(visitor.page.locator(".receipt .big")).to_contain_text("A-")


def test_a_photo_that_the_phone_cannot_store_is_still_sent(new_client, inputs):
    visitor = new_client(viewport=SIZES[0])
    page = visitor.page
    page.add_init_script("IDBObjectStore.prototype.put = () => { throw new Error('full'); };")
    visitor.open("/akutt")
    page.locator("[data-photos] input[type=file]").last.set_input_files(inputs[PHOTO])
    expect(page.locator("[data-photos]")).to_contain_text("Bli på denne siden")
    fill_report(page)
    page.get_by_role("button", name="Send og varsle vakten").click()
    expect(page.locator("[data-photos]")).to_contain_text("Levert")
