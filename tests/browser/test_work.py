"""From approval to a closed case on a phone at the site, online and offline."""

from __future__ import annotations

import os
import signal
from pathlib import Path
from typing import Any

from playwright.sync_api import BrowserContext, Page, Playwright, Route, expect

from deploy.local.description import Description
from tests.browser.conftest import ARGUMENTS, CHROMIUM, NewWindow, Window, context_options
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.support.waiting import until

PHONE: Any = {"width": 390, "height": 844}
IS_KEPT = "caches.match(location.pathname).then(Boolean)"
PLACED = """new Promise((done) => {
  const opening = indexedDB.open("photos");
  opening.onsuccess = () => {
    const all = opening.result.transaction("photos").objectStore("photos").getAll();
    all.onsuccess = () => {
      opening.result.close();
      done(all.result.filter((each) => each.place).length);
    };
  };
})"""
PHOTO = "grøft med posisjon.jpg"
LOCATED_LATER = """Geolocation.prototype.getCurrentPosition = (done) => {
  window.locateNow = () => done({ coords: { latitude: 60.39, longitude: 5.32, accuracy: 5 } });
};"""


def test_a_plumber_orders_documents_and_is_done(
    new_client: NewWindow, approved_case: str, inputs: dict[str, Path]
) -> None:
    firm = new_client(viewport=PHONE)
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{approved_case}")
    firm.press("Bestill arbeid")
    firm.page.get_by_role("link", name="Stenge vann").click()
    on_again = firm.page.locator("[name=window_on]")
    times = on_again.locator("option")
    offered = times.count()
    day = firm.page.locator("[name=day]")
    day.select_option(index=3)
    expect(times).not_to_have_count(offered)
    assert str(times.nth(1).get_attribute("value")) >= day.input_value()
    on_again.select_option(times.last.get_attribute("value"))
    order_first_free(firm.page)
    expect(firm.page.get_by_role("heading", level=1)).to_contain_text("Stenge vann")
    expect(firm.page.locator("main")).not_to_contain_text("Vannet settes ikke på av seg selv")
    zone = new_client("operator", viewport=PHONE)
    zone.log_in(*STAFF["zone"], at="/bestillinger")
    waiting = zone.page.locator("section[aria-labelledby=venter] a")
    waiting.filter(has_text="Stenge vann").last.click()
    zone.press("Bekreft tiden")
    zone.press("Flere valg")
    for words in ("Vi er på plass", "Utført"):
        zone.press(words)
        opened = zone.page.locator("details.more[open]")
        expect(opened).to_contain_text("er det riktig bestilling?")
        opened.locator("[type=submit]").click()
    zone.page.get_by_label("Ja, fortsett likevel").check()
    zone.page.click("details[open] [type=submit]")
    expect(zone.page.locator(".tag, .ds-tag").first).to_contain_text("Utført")

    firm.open(f"/saker/{approved_case}")
    firm.press("Meld oppstart")
    expect(firm.page.locator("#status")).to_contain_text("Arbeidet pågår")
    firm.page.click("#status a[href='#ferdig']")
    firm.press("Meld ferdig")
    expect(firm.page.locator("#status")).to_contain_text("Dokumentasjon mangler")
    firm.press("Lever dokumentasjon")
    deliver_all(firm, inputs)
    firm.press("Send dokumentasjonen til kontroll")

    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"])
    caseworker.open_compared(approved_case)
    caseworker.page.click("[data-main-action]")
    expect(caseworker.page.locator(".summary")).to_contain_text("er ikke satt på igjen")
    caseworker.page.check("#skjema-godkjenn-dokumentasjon [name=confirmed]")
    caseworker.finish("Godkjenn dokumentasjonen")
    expect(caseworker.page.locator("#hode")).to_contain_text("Avsluttet")
    firm.open(f"/saker/{approved_case}")
    expect(firm.page.locator("#hode")).to_contain_text("Avsluttet")


def test_returned_documentation_has_a_reason_and_is_resubmitted(
    testbed: Description, new_client: NewWindow, approved_case: str, inputs: dict[str, Path]
) -> None:
    with Visitor(testbed) as by_api:
        by_api.log_in(*FIRM_ADMIN)
        by_api.act(approved_case, "report_start")
        for item in by_api.act(approved_case, "deliver_completion")["checklist"]["items"]:
            if item["required"]:
                by_api.post(
                    f"/cases/{approved_case}/checklist/{item['item']}", {"text": "På papir"}
                )
        by_api.act(approved_case, "deliver_final_documentation")
    caseworker = new_client("operator", viewport=PHONE)
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{approved_case}")
    plan = caseworker.page.locator("#del-as_built_plan")
    reason = plan.get_by_role("textbox")
    plan.get_by_role("button", name="Må rettes").click()
    expect(plan).to_contain_text("Skriv hva som må rettes.")
    wrong = caseworker.page.get_by_role("alert").get_by_role("link")
    expect(wrong).to_have_attribute("href", f"#{reason.get_attribute('id')}")
    reason.fill("Målene mangler")
    plan.get_by_role("button", name="Må rettes").click()
    expect(plan.locator("header")).to_contain_text("Må rettes")
    caseworker.press("Send dokumentasjonen tilbake")
    caseworker.page.locator("details[open] [type=submit]").last.click()

    firm = new_client(viewport=PHONE)
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{approved_case}")
    firm.press("Lever dokumentasjon")
    expect(firm.page.locator("#del-as_built_plan")).to_contain_text("Målene mangler")
    deliver_all(firm, inputs, "Må rettes")
    firm.open(f"/saker/{approved_case}")
    firm.press("Send dokumentasjonen til kontroll")
    expect(firm.page.locator("#status")).not_to_contain_text("Lever dokumentasjon")


def test_file_chosen_before_the_scripts_load_is_uploaded(
    testbed: Description, new_client: NewWindow, approved_case: str, inputs: dict[str, Path]
) -> None:
    """On a slow connection, the user can act before the page's scripts have loaded."""
    with Visitor(testbed) as by_api:
        by_api.log_in(*FIRM_ADMIN)
        by_api.act(approved_case, "report_start")
    firm = new_client(viewport=PHONE)
    firm.log_in(*FIRM_ADMIN)
    slow: list[Route] = []

    def hold(script: Route) -> None:
        slow.append(script)

    firm.page.route("**/static/app*.js", hold, times=1)
    firm.page.goto(f"{firm.url}/saker/{approved_case}/dokumentasjon", wait_until="commit")
    plan, photos = (
        firm.page.locator(f"#del-{name}") for name in ("as_built_plan", "trench_photos")
    )
    if not plan.locator("details[open]").count():
        plan.locator("summary").click()
    plan.locator("input[type=file]").set_input_files(inputs["situasjonsplan.pdf"])
    photos.locator("[data-photos] input[type=file]").first.set_input_files(inputs[PHOTO])
    slow[0].continue_()
    expect(plan.locator("[data-kept] .file")).to_have_count(1)
    expect(photos).to_contain_text("Levert")


def test_deleted_photo_is_not_delivered_when_its_position_arrives(
    testbed: Description, new_client: NewWindow, approved_case: str, inputs: dict[str, Path]
) -> None:
    firm = new_client(viewport=PHONE)
    firm.log_in(*FIRM_ADMIN)
    firm.page.add_init_script(LOCATED_LATER)
    firm.open(f"/saker/{approved_case}/dokumentasjon")
    box = firm.page.locator("[data-photos]").first
    box.locator("[data-with-place]").check(force=True)
    box.locator("input[type=file]").first.set_input_files(inputs[PHOTO])
    box.locator("[data-drop]").click()
    expect(box.locator(".file")).to_have_count(0)
    firm.page.evaluate("locateNow()")
    box.locator("input[type=file]").last.set_input_files(inputs["situasjonsplan.pdf"])
    expect(box).to_contain_text("Bare bilder kan tas med her.")
    box.locator("[data-with-place]").uncheck(force=True)
    box.locator("input[type=file]").first.set_input_files(inputs[PHOTO])
    expect(firm.page.locator("#del-trench_photos")).to_contain_text("Levert")
    expect(firm.page.locator("#photos")).to_be_hidden()
    with Visitor(testbed) as by_api:
        by_api.log_in(*FIRM_ADMIN)
        photos = by_api.get(f"/cases/{approved_case}/checklist")["items"][0]
        assert len(photos["document_ids"]) == 1
    firm.press("Ta tilbake")
    expect(firm.page.locator("#del-trench_photos header")).to_contain_text("Mangler")


def order_first_free(page: Page) -> None:
    page.locator("[name=window]:enabled").first.check(force=True)
    page.fill("[name=affected]", "Storgata 1 og 3")
    page.fill("[name=on_site]", "Ada Rørvik 900 00 001")
    for name in ("permit", "fee"):
        if page.locator(f"[name={name}]").count():
            page.check(f"[name={name}][value=yes]", force=True)
    page.click("main form [type=submit]:has-text('Send')")
    page.wait_for_url("**/bestillinger/*")


def deliver_all(firm: Window, inputs: dict[str, Path], state: str = "Mangler") -> None:
    """Upload a photo or document for every checklist item whose status label is `state`."""
    page = firm.page
    tag = f":is(.tag, .ds-tag):has-text('{state}')"
    missing = page.locator(f"li.item:has({tag})")
    while missing.count():
        item = page.locator(f"#{missing.first.get_attribute('id')}")
        if item.locator("[data-photos]").count():
            item.locator("[data-photos] input[type=file]").first.set_input_files(inputs[PHOTO])
        else:
            if not item.locator("details[open]").count():
                item.locator("summary").click()
            item.locator("input[type=file]").set_input_files(inputs["situasjonsplan.pdf"])
            expect(item.locator("[data-kept] .file")).to_have_count(1)
            item.locator("[type=submit]").last.click()
        expect(item).to_contain_text("Levert")
        firm.open(page.url.partition("#")[0].removeprefix(firm.url))


def started(playwright: Playwright, folder: Path) -> BrowserContext:
    """Launch a browser with a persistent profile in the folder, like a personal phone."""
    return playwright.chromium.launch_persistent_context(
        str(folder),
        executable_path=CHROMIUM,
        args=ARGUMENTS,
        **context_options(),
        viewport=PHONE,
        geolocation={"latitude": 60.39, "longitude": 5.32, "accuracy": 5},
        permissions=["geolocation"],
    )


def kill(folder: Path) -> None:
    """Kill every process of that browser, simulating a power loss."""
    marker = f"--user-data-dir={folder}".encode()
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if marker in (process / "cmdline").read_bytes().split(b"\0"):
                os.kill(int(process.name), signal.SIGKILL)
        except FileNotFoundError, ProcessLookupError:
            continue


def test_offline_photos_arrive_once_after_the_browser_is_killed(
    testbed: Description,
    playwright: Playwright,
    approved_case: str,
    inputs: dict[str, Path],
    tmp_path: Path,
) -> None:
    firm = Window(started(playwright, tmp_path).new_page(), testbed.base_url, testbed)
    firm.log_in(*FIRM_ADMIN)
    path = f"/saker/{approved_case}/dokumentasjon"
    firm.open(path)
    until(lambda: firm.page.evaluate(IS_KEPT), what="the page on the phone")
    firm.page.context.set_offline(True)
    firm.open(f"/saker/{approved_case}")
    expect(firm.page.get_by_role("heading", level=1)).to_have_text("Ingen forbindelse")
    firm.page.go_back()
    box = firm.page.locator("[data-photos]").first
    box.locator("[data-with-place]").check(force=True)
    box.locator("input[type=file]").first.set_input_files(inputs[PHOTO])
    box.locator("input[type=file]").last.set_input_files([inputs[PHOTO], inputs[PHOTO]])
    expect(box.locator(".file")).to_have_count(3)
    expect(box.locator(".file").first).to_contain_text("Ligger på telefonen")
    expect(firm.page.locator("#photos")).to_contain_text("3")
    until(lambda: firm.page.evaluate(PLACED) == 3, what="the position of each photo")
    firm.open(f"/saker/{approved_case}")
    expect(firm.page.locator("#photos")).to_contain_text("som ikke er levert ennå: 3")
    kill(tmp_path)

    firm = Window(started(playwright, tmp_path).new_page(), testbed.base_url, testbed)
    firm.open("/")
    if not firm.page.locator("body[data-signed-in]").count():
        expect(firm.page.locator("#photos")).to_contain_text("3")
        firm.log_in(*FIRM_ADMIN)
    firm.open(path)
    placed = firm.page.locator("#del-trench_photos .answer :text('60.39000, 5.32000')")
    expect(placed).to_have_count(3)
    expect(firm.page.locator("#photos")).to_be_hidden()
    firm.page.context.close()

    with Visitor(testbed) as by_api:
        by_api.log_in(*FIRM_ADMIN)
        item_now = by_api.get(f"/cases/{approved_case}/checklist")["items"][0]
        assert len(item_now["document_ids"]) == 3
        assert [each["lat"] for each in item_now["taken"]] == [60.39] * 3
        until(
            lambda: len(photos_of(by_api, approved_case)) == 3, what="three documents, and no more"
        )


def photos_of(reader: Visitor, case_id: str) -> list[Any]:
    found = reader.get(f"/cases/{case_id}/documents")["items"]
    return [each for each in found if each["kind"] == "FOTO" and each["filename"] == PHOTO]
