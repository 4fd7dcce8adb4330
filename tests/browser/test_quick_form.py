"""A meter swap on the one-page form, on a phone: online, offline and without JavaScript."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import FilePayload, Locator, Page, Playwright, expect

from deploy.local.description import Description
from services.chassis import clock
from tests.browser.conftest import NewWindow, Window
from tests.browser.test_work import PHONE, kill, started
from tests.journeys.conftest import STAFF, NewFirm
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import approve, register
from tests.journeys.visitor import Visitor
from tests.support import barcodes, seeded
from tests.support.waiting import until

PATH = "/saker/ny/VMAL/rask"
AT_NUMBER_14: Any = {"latitude": 60.39292, "longitude": 5.3221, "accuracy": 5}
BETWEEN_12_AND_14: Any = {**AT_NUMBER_14, "latitude": 60.39283}
OLD, NEW = "old_meter_number", "new_meter_number"
STORED = """new Promise((done) => {
  const opening = indexedDB.open("notices");
  opening.onsuccess = () => {
    const all = opening.result.transaction("notices").objectStore("notices").getAll();
    all.onsuccess = () => {
      opening.result.close();
      done(all.result.map(({ state, fields }) => ({ ...Object.fromEntries(fields), state })));
    };
  };
})"""
LOSE_REPLIES = """const send = window.fetch;
window.fetch = (url, options) => options?.method === "POST" && String(url).endsWith("/rask")
  ? send(url, options).then(() => new Promise(() => {})) : send(url, options);"""
LIKE_SAFARI = """const made = new WeakSet(), post = window.fetch;
window.File = class extends File { constructor(...parts) { super(...parts); made.add(this); } };
window.fetch = (url, options) => {
  const values = options?.body instanceof FormData ? [...options.body.values()] : [];
  const isStored = values.some((each) => each instanceof Blob && !made.has(each));
  return post(url, isStored ? { ...options, body: "" } : options);
};"""
"""Safari 26.5 posts an empty body if a form has a file that was read from IndexedDB."""
COUNT_TAPS = "addEventListener('pointerdown', () => window.tapped(), true)"


@pytest.fixture(scope="module")
def new_firm(testbed: Description) -> NewFirm:
    """Return a plumbing firm that has just been approved."""
    firm = NewFirm.made_up()
    with Visitor(testbed) as founder, Visitor(testbed, "operator") as registrar:
        register(founder, firm, Phones(testbed.sandbox_url))
        registrar.log_in(*STAFF["registrar"])
        approve(registrar, firm)
    return firm


@pytest.fixture
def by_api(testbed: Description, new_firm: NewFirm) -> Iterator[Visitor]:
    with Visitor(testbed) as visitor:
        visitor.log_in(new_firm.email, new_firm.mobile)
        yield visitor


def _photo(code: barcodes.Modules | None, **options: Any) -> FilePayload:
    content = barcodes.meter_photo(code, **options)
    return {"name": "IMG_0042.jpg", "mimeType": "image/jpeg", "buffer": content}


def _camera(page: Page, field: str) -> Locator:
    return page.locator(f"[data-scans={field}] input")


def _photograph(page: Page, field: str, number: str) -> None:
    """Tap the camera button, take a photo with the number in a QR code, and wait for it."""
    with page.expect_file_chooser() as camera:
        _camera(page, field).click()
    camera.value.set_files(_photo(barcodes.qr_code(number), degrees=20))
    expect(page.locator(f"[name={field}]")).to_have_value(number)


def _opened(window: Window) -> Page:
    window.open(PATH)
    window.page.wait_for_selector("form[data-quick][data-ready]")
    return window.page


def _name_the_fitter(page: Page) -> None:
    """Type who is responsible, if the page asks because the portal does not know."""
    requested = page.locator("[data-asked] [name=responsible_name]")
    if requested.count():
        requested.click()
        page.keyboard.type("Nils Nyrør")


def _cases_of(by_api: Visitor, customer: str) -> list[Any]:
    """Return the firm's cases and drafts for the customer."""
    listed = by_api.get("/cases", params={"limit": 100})["items"]
    cases = [by_api.get(f"/cases/{each['case_id']}") for each in listed]
    return [case for case in cases if case["values"].get("owner_name") == customer]


def _photo_names(by_api: Visitor, case: Any) -> list[str]:
    documents = by_api.get(f"/cases/{case['case_id']}/documents")["items"]
    photos = [each for each in documents if each["kind"] == "FOTO"]
    assert {each["document_id"] for each in photos} == set(case["values"]["photos"])
    return sorted(each["filename"] for each in photos)


def _swap_meter(page: Page, old: str, new: str) -> None:
    page.wait_for_selector("form[data-quick][data-ready]")
    page.locator("[data-here]").click()
    expect(page.locator("[data-editor] > summary")).to_contain_text("Eksempelveien 14")
    _photograph(page, OLD, old)
    page.locator("[name=old_meter_reading]").click()
    page.keyboard.type("842,3")
    _photograph(page, NEW, new)
    page.locator("[name=owner_name]").click()
    page.keyboard.type("Tiril Tapp")
    _name_the_fitter(page)
    expect(page.locator(".declared > ul")).to_contain_text("Målerstørrelse DN 20")
    page.get_by_role("button", name="Send inn").click()
    page.wait_for_url("**/kvittering")


def test_a_meter_swap_takes_at_most_ten_taps_from_the_start_page(
    new_client: NewWindow, new_firm: NewFirm, by_api: Visitor
) -> None:
    window = new_client(viewport=PHONE, geolocation=AT_NUMBER_14, permissions=["geolocation"])
    page, old, new = window.page, seeded.digits(8), seeded.digits(8)
    window.log_in(new_firm.email, new_firm.mobile)
    taps: list[None] = []
    page.expose_function("tapped", lambda: taps.append(None))
    page.add_init_script(COUNT_TAPS)
    page.add_init_script(LIKE_SAFARI)
    window.open("/saker")

    page.locator(f'main a[href="{PATH}"]').first.click()
    _swap_meter(page, old, new)

    assert 7 <= len(taps) <= 10
    [case] = _cases_of(by_api, "Tiril Tapp")
    values = case["values"]
    assert case["number"]
    assert (values[OLD], values["old_meter_reading"], values[NEW]) == (old, 842.3, new)
    assert values["properties"][0]["bnr"] == 123
    assert values["fitted_on"] <= clock.today().isoformat()
    assert values["responsible_name"] == "Nils Nyrør"
    assert _photo_names(by_api, case) == ["Gammel måler.jpg", "Ny måler.jpg"]
    assert page.evaluate(STORED) == []

    taps.clear()
    page.get_by_role("link", name="Neste: Målerbytte").click()
    _swap_meter(page, seeded.digits(8), seeded.digits(8))
    assert len(taps) <= 7


def test_an_offline_meter_swap_arrives_once_after_the_browser_is_killed(
    testbed: Description, playwright: Playwright, new_firm: NewFirm, by_api: Visitor, tmp_path: Path
) -> None:
    def restart(*, script: str = "") -> Window:
        kill(tmp_path)
        context = started(playwright, tmp_path)
        context.add_init_script(script or ";")
        return Window(context.new_page(), testbed.base_url, testbed)

    old, new = seeded.digits(8), seeded.digits(8)
    window = restart()
    window.log_in(new_firm.email, new_firm.mobile)
    window.open("/katalog/VMAL")
    until(lambda: window.page.evaluate(f"caches.match('{PATH}').then(Boolean)"), what="the cache")
    window.page.context.set_offline(True)
    page = _opened(window)
    cached_key = page.locator("form[data-quick] [name=key]").input_value()
    assert _opened(window).locator("form[data-quick] [name=key]").input_value() != cached_key
    page.fill('[name="properties.0.address"]', "eksempelvn 14")
    _photograph(page, OLD, old)
    page.fill("[name=old_meter_reading]", "77")
    _name_the_fitter(page)
    _photograph(page, NEW, new)
    until(lambda: [each[NEW] for each in page.evaluate(STORED)] == [new], what="the stored form")

    window = restart(script=LOSE_REPLIES)
    window.log_in(new_firm.email, new_firm.mobile)
    page = _opened(window)
    page.context.set_offline(True)
    expect(page.locator(f"[name={OLD}]")).to_have_value(old)
    expect(page.locator("[data-camera] canvas:visible")).to_have_count(2)
    page.get_by_role("button", name="Send inn").click()
    expect(page.locator("[name=owner_name]")).to_have_attribute("aria-invalid", "true")
    page.keyboard.type("Odd Offline")
    page.get_by_role("button", name="Send inn").click()
    expect(page.get_by_role("heading", name="Lagret på telefonen")).to_be_visible()

    window = restart(script=LOSE_REPLIES)
    window.log_in(new_firm.email, new_firm.mobile)
    until(lambda: any(each["number"] for each in _cases_of(by_api, "Odd Offline")), what="the case")
    assert [each["state"] for each in window.page.evaluate(STORED)] == ["queued"]

    window = restart()
    window.log_in(new_firm.email, new_firm.mobile)
    expect(window.page.locator("#notices")).to_contain_text("er sendt")
    assert window.page.evaluate(STORED) == []
    window.page.context.close()
    [case] = _cases_of(by_api, "Odd Offline")
    assert (case["values"]["properties"][0]["bnr"], case["values"][NEW]) == (123, new)
    assert _photo_names(by_api, case) == ["Gammel måler.jpg", "Ny måler.jpg"]


def test_a_queued_form_that_is_refused_becomes_a_draft_to_correct(
    new_client: NewWindow, new_firm: NewFirm, by_api: Visitor
) -> None:
    window = new_client(viewport=PHONE, geolocation=BETWEEN_12_AND_14, permissions=["geolocation"])
    window.log_in(new_firm.email, new_firm.mobile)
    page, number = _opened(window), seeded.digits(8)
    other_tab = page.context.new_page()
    other_tab.goto(f"{window.url}/saker")
    page.context.set_offline(True)
    page.locator("[data-here]").click()
    expect(page.locator("[data-said]")).to_contain_text("Vi finner eiendommen når saken sendes")
    answers = {OLD: number, "old_meter_reading": "5", NEW: number, "owner_name": "Unni Uklar"}
    for name, value in answers.items():
        page.fill(f"[name={name}]", value)
    _name_the_fitter(page)
    _camera(page, OLD).set_input_files(_photo(None))
    window.reveal("[name=replace_reason]")
    page.check("[name=replace_reason][value=frost]")
    page.locator(".declared > details > summary").click()
    expect(page.locator(".declared > ul")).to_contain_text("Frostskade")
    page.get_by_role("button", name="Send inn").click()
    expect(page.get_by_role("heading", name="Lagret på telefonen")).to_be_visible()
    page.close()

    page = other_tab
    page.context.set_offline(False)
    expect(page.locator("#ikke-sendt [data-state=refused]")).to_contain_text("samme nummer")
    page.get_by_role("link", name="Rett og send").click()
    page.wait_for_selector("form[data-quick][data-ready]")
    expect(page.locator(f"#f-{NEW}-wrong")).to_contain_text("samme nummer")
    expect(page.locator("[data-kept] .file")).to_contain_text("Gammel måler.jpg")
    page.locator(".hits button", has_text="Eksempelveien 12").click()
    expect(page.locator("[data-editor] > summary")).to_contain_text("Eksempelveien 12")
    page.wait_for_selector("form[data-quick][data-ready]")
    page.get_by_label(f"{number} stemmer").check()
    page.get_by_role("button", name="Send inn").click()
    page.wait_for_url("**/kvittering")
    [case] = _cases_of(by_api, "Unni Uklar")
    assert (case["values"]["replace_reason"], case["place"]) == ("frost", "Eksempelveien 12")
    assert _photo_names(by_api, case) == ["Gammel måler.jpg"]


def test_without_javascript_a_refusal_loses_no_answer_or_photo(
    new_client: NewWindow, new_firm: NewFirm, by_api: Visitor
) -> None:
    window = new_client(viewport=PHONE, java_script_enabled=False)
    window.log_in(new_firm.email, new_firm.mobile, at=PATH)
    page = window.page
    page.fill('[name="properties.0.address"]', "Kumlokkvegen 4")
    answers = {OLD: seeded.digits(8), "old_meter_reading": "ni", "owner_name": "Nora Nettleser"}
    for name, value in answers.items():
        page.fill(f"[name={name}]", value)
    _name_the_fitter(page)
    _camera(page, OLD).set_input_files(_photo(None))
    page.get_by_role("button", name="Send inn").click()
    expect(page.locator("[name=old_meter_reading]")).to_have_attribute("aria-invalid", "true")
    expect(page.locator("[name=old_meter_reading]")).to_have_value("ni")
    expect(page.locator(f"[name={NEW}]")).to_have_attribute("aria-invalid", "true")
    expect(page.locator("main")).not_to_contain_text("Kan ettersendes")
    page.fill("[name=old_meter_reading]", "9")
    page.fill(f"[name={NEW}]", seeded.digits(8))
    page.get_by_role("button", name="Send inn").click()
    page.wait_for_url("**/kvittering")
    [case] = _cases_of(by_api, "Nora Nettleser")
    assert case["place"] == "Kumlokkvegen 4"
    assert _photo_names(by_api, case) == ["Gammel måler.jpg"]


def test_each_kind_of_barcode_is_read_from_a_tilted_photo(
    new_client: NewWindow, new_firm: NewFirm
) -> None:
    window = new_client(viewport=PHONE)
    window.log_in(new_firm.email, new_firm.mobile)
    page = _opened(window)
    _camera(page, NEW).set_input_files(_photo(barcodes.qr_code("https://meters.example/68123")))
    expect(page.locator(f"[data-scans={NEW}]")).to_contain_text("Fant ingen")
    photos = {
        "21045877": _photo(barcodes.CODE_39, degrees=17),
        "8DME7677004521": _photo(barcodes.DIN_DATA_MATRIX, degrees=48),
        "05512345": _photo(barcodes.GS1_DATA_MATRIX, degrees=200, negative=True),
    }
    for number, photo in photos.items():
        _camera(page, NEW).set_input_files(photo)
        expect(page.locator(f"[name={NEW}]")).to_have_value(number)
    page.fill(f"[name={NEW}]", "68123457")
    _camera(page, NEW).set_input_files(_photo(barcodes.CODE_128, degrees=100))
    expect(page.locator(f"[data-scans={NEW}]")).to_contain_text("viser 68123456")
    expect(page.locator(f"[name={NEW}]")).to_have_value("68123457")


def test_a_label_gives_its_serial_number_or_none(new_client: NewWindow, new_firm: NewFirm) -> None:
    window = new_client(viewport=PHONE)
    window.log_in(new_firm.email, new_firm.mobile)
    page = _opened(window)
    labels = [
        (barcodes.GS1_128_DATE, "74120938"),
        (barcodes.GS1_128_PRODUCT, ""),
        (barcodes.GS1_128_BATCH, "74120939"),
        (barcodes.qr_code("7012345678908"), ""),
        (barcodes.GS1_BATCH_FIRST, "74120940"),
        (barcodes.qr_code("0107012345678908217412093811260301"), ""),
        (barcodes.stacked(barcodes.GS1_128_PRODUCT, barcodes.CODE_128), "68123456"),
        (barcodes.stacked(barcodes.CODE_39, barcodes.CODE_128), ""),
    ]
    for label, number in labels:
        _camera(page, NEW).set_input_files(_photo(label, degrees=12, module=6))
        expect(page.locator(f"[name={NEW}]")).to_have_value(number)
    expect(page.locator(f"[data-scans={NEW}]")).to_contain_text(
        "flere strekkoder: 21045877, 68123456"
    )
