"""Typed text and photos are not lost when the connection drops or a limit is reached."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import Page, Route, expect

from deploy.local.description import Description
from tests.browser import notice
from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.browser.test_incidents import report
from tests.browser.test_provider import choose
from tests.journeys.conftest import FIRM_ADMIN, OTHER_FIRM, STAFF
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.waiting import until

LARGEST = """() => {
    const size = (part) => parseFloat(getComputedStyle(part).fontSize);
    const seen = [...document.querySelectorAll("body *")].filter((part) => part.checkVisibility());
    return seen.sort((one, other) => size(other) - size(one))[0].className;
}"""
"""A script that returns the text with the largest font on the page."""
ON_THE_DEVICE = "caches.match('/uten-nett', { ignoreVary: true }).then(Boolean)"
WHOSE = """async () => {
    const found = [];
    for (const name of await caches.keys()) {
        const store = await caches.open(name);
        for (const asked of await store.keys()) {
            const text = await (await store.match(asked, { ignoreVary: true })).text();
            found.push(text.match(/<body[^>]* data-signed-in="([^"]*)"/)?.[1]);
        }
    }
    return [...new Set(found.filter(Boolean))];
}"""
"""A script that returns the users whose pages are cached on the device."""
OWN_EMERGENCY_FORM = """caches.match(
    '/akutt', { cacheName: `pages:${document.body.dataset.signedIn}`, ignoreVary: true }
).then(Boolean)"""


def describe_leak(page: Page, text: str) -> None:
    """Fill in an emergency report as a passer-by."""
    page.fill("[name=description]", text)
    page.fill('[name="place.address"]', "Eksempelveien 3")
    notice.choose(page, "severity", "1")
    page.fill('[name="reporter.name"]', "Ola Forbi")
    page.fill('[name="reporter.phone"]', "90 00 00 55")


def test_offline_emergency_shows_a_number_and_is_sent_on_reconnect(
    new_client: NewWindow,
) -> None:
    visitor = new_client(viewport=SIZES[0])
    page = visitor.page
    visitor.open("/akutt")
    describe_leak(page, "Vannet spruter opp av veien")
    page.context.set_offline(True)
    page.get_by_role("button", name="Send og varsle vakten").click()
    unsent = page.get_by_role("alert")
    expect(unsent).to_contain_text("Meldingen er ikke sendt")
    expect(unsent.get_by_role("link", name="12 34 56 78")).to_be_in_viewport()
    assert page.evaluate(LARGEST) == "call"
    expect(page.locator("[name=description]")).to_have_value("Vannet spruter opp av veien")
    page.context.set_offline(False)
    expect(page.get_by_role("heading", level=1)).to_have_text("Meldingen er mottatt")


def test_offline_emergency_survives_its_tab_and_is_sent_from_any_page(
    new_client: NewWindow, testbed: Description
) -> None:
    visitor = new_client(viewport=SIZES[0], service_workers="allow")
    visitor.open("/katalog")
    until(lambda: visitor.page.evaluate(ON_THE_DEVICE), what="the pages on the device")
    context = visitor.page.context
    context.set_offline(True)
    visitor.open("/akutt")
    words = f"Vannet spruter opp av veien {seeded.word(12)}"
    describe_leak(visitor.page, words)
    visitor.page.get_by_role("button", name="Send og varsle vakten").click()
    expect(visitor.page.get_by_role("alert")).to_contain_text("Meldingen er ikke sendt")
    look(visitor.page, "emergency-unsent")

    closed, visitor.page = visitor.page, context.new_page()
    closed.close()
    visitor.open("/katalog")
    expect(visitor.page.get_by_role("heading", level=1)).to_have_text("Ingen forbindelse")
    unsent = visitor.page.get_by_role("alert").filter(has_text="Meldingen er ikke sendt")
    expect(unsent.get_by_role("link", name="12 34 56 78")).to_be_in_viewport()

    context.set_offline(False)
    visitor.open("/katalog")
    visitor.page.get_by_role("link", name="Se om vakten har tatt den").click()
    expect(visitor.page.get_by_role("heading", level=1)).to_have_text("Meldingen er mottatt")
    expect(unsent).to_be_hidden()
    with Visitor(testbed, "operator") as duty:
        duty.log_in(*STAFF["duty"])
        reported = [each["description"] for each in duty.get("/operator/incidents")["items"]]
        assert reported.count(words) == 1


def test_cached_pages_are_not_shown_to_another_user(
    new_client: NewWindow, testbed: Description, approved_case: str
) -> None:
    with Visitor(testbed) as by_api:
        by_api.log_in(*FIRM_ADMIN)
        by_api.act(approved_case, "report_start")
    device = new_client(service_workers="allow")
    device.log_in(*FIRM_ADMIN)
    path = f"/saker/{approved_case}/dokumentasjon"
    device.open(path)
    [first] = until(lambda: device.page.evaluate(WHOSE), what="one's own page on the device")
    context = device.page.context
    context.clear_cookies()
    device.log_in(*OTHER_FIRM)
    until(lambda: [first] != device.page.evaluate(WHOSE) != [], what="another's page instead of it")
    until(lambda: device.page.evaluate(OWN_EMERGENCY_FORM), what="the prefilled emergency form")
    context.set_offline(True)
    device.open("/akutt")
    for known in ("name", "phone"):
        expect(device.page.locator(f'[name="reporter.{known}"]')).not_to_have_value("")
    device.open(path)
    expect(device.page.get_by_role("heading", level=1)).to_have_text("Ingen forbindelse")


def test_board_reloaded_offline_recovers_on_reconnect(new_client: NewWindow) -> None:
    wall = new_client("operator", viewport=SIZES[1], service_workers="allow")
    wall.log_in(*STAFF["duty"])
    wall.open("/tavle")
    until(lambda: wall.page.evaluate(ON_THE_DEVICE), what="the page on the device")
    wall.page.context.set_offline(True)
    wall.page.reload()
    expect(wall.page.locator("main").get_by_role("link", name="12 34 56 78")).to_be_visible()
    wall.page.context.set_offline(False)
    expect(wall.page.locator("#tavle")).to_be_visible()


def test_offline_urgent_order_shows_a_number_and_later_its_errors(
    new_client: NewWindow, approved_case: str
) -> None:
    firm = new_client(viewport=SIZES[0])
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{approved_case}/bestill?type=shut_off")
    page = firm.page
    page.fill("[name=affected]", "Storgata 1 og 3")
    page.locator("summary", has_text="Kan ikke vente").click()
    page.locator("[name=urgent]").check(force=True)
    page.context.set_offline(True)
    page.click("main form [type=submit]:has-text('Send')")
    unsent = page.get_by_role("alert").filter(has_text="Meldingen er ikke sendt")
    expect(unsent.get_by_role("link", name="12 34 56 78")).to_be_in_viewport()
    firm.page = page.context.new_page()
    page.close()
    firm.page.context.set_offline(False)
    firm.open("/saker")
    firm.page.get_by_role("link", name="Åpne den og send på nytt").click()
    expect(firm.page.locator("[name=affected]")).to_have_value("Storgata 1 og 3")
    firm.page.fill("[name=description]", "Vannet fosser ut i grøfta")
    firm.page.click("main form [type=submit]:has-text('Send')")
    expect(firm.page.locator("main")).to_contain_text("Vakten er varslet")
    expect(firm.page.locator("#unsent")).to_be_hidden()


def test_file_chosen_offline_is_uploaded_on_reconnect(
    new_client: NewWindow, inputs: dict[str, Path]
) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    draft = notice.begin(firm)
    firm.open(f"/saker/{draft}/skjema/attachments")
    box = firm.page.locator('[data-kind="LEDNINGSKART"]')
    firm.page.context.set_offline(True)
    box.locator("input[type=file]").set_input_files(inputs["situasjonsplan.pdf"])
    expect(box.locator("[data-going] progress")).to_have_count(1)
    firm.page.context.set_offline(False)
    expect(box.locator("[data-kept] .file")).to_have_count(1)


def test_photo_over_the_file_limit_is_not_shown_as_received(
    new_client: NewWindow, inputs: dict[str, Path], tmp_path: Path
) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    case_id = notice.begin(firm)
    firm.open(f"/saker/{case_id}/skjema/attachments")
    photos = [tmp_path / f"bilde{number}.png" for number in range(21)]
    for photo in photos:
        photo.write_bytes(inputs["målsatt skisse.png"].read_bytes())
    box = firm.page.locator('[data-kind="FOTO"]')
    held: list[Route] = []

    def hold(route: Route) -> None:
        held.append(route)

    firm.page.route("**/parts/*", hold)
    box.locator("input[type=file]").set_input_files(photos)
    left_over = box.locator(".file", has_text="bilde20.png")
    expect(left_over).to_contain_text("her er det plass til 20 filer")  # before any upload finishes
    firm.page.unroute("**/parts/*")
    for route in held:
        route.continue_()
    for at in range(20):  # they are uploaded in turn, so each gets its own timeout
        expect(box.locator("[data-kept] .file").nth(at)).to_be_attached()
    expect(box.locator("[data-kept] .file")).to_have_count(20)
    expect(firm.page.locator("[data-saved]")).to_contain_text("Lagret kl.")
    firm.page.reload()
    expect(box.locator(".file")).to_have_count(20)


def test_incident_closed_by_mistake_is_reopened(
    new_client: NewWindow, testbed: Description
) -> None:
    words = f"Vannet river med seg veien {seeded.word(12)}"
    reference = report(testbed, "127.0.45.1", words)
    duty = new_client("operator")
    duty.log_in(*STAFF["duty"], at="/hendelser")
    item = duty.page.locator("li.item", has_text=reference)
    item.get_by_role("button", name="Jeg tar den").click()
    duty.page.locator("summary", has_text="Lukk hendelsen").click()
    duty.page.get_by_label("Hva var årsaken?").select_option("other")
    duty.page.get_by_label("Hva ble gjort?").fill("Feil rad")
    duty.page.get_by_role("button", name="Lukk hendelsen").click()
    expect(item).to_have_count(0)
    duty.press("Angre")
    expect(duty.page.locator("#hendelse")).to_contain_text("Du har hendelsen")


def test_sso_user_can_open_the_security_page(new_client: NewWindow) -> None:
    staff = new_client("operator")
    choose(staff, "Siri Saksbehandler")
    for path in ("", "/hendelser"):
        staff.open(f"/min-side/sikkerhet{path}")
        expect(staff.page.locator("main")).to_contain_text("Arbeidsgiverens innlogging")
    staff.open("/min-side/sikkerhet")
    expect(staff.page.locator("main")).to_contain_text("Passord, mobil og passnøkkel styrer du der")
    expect(staff.page.get_by_role("link", name="Bytt mobilnummer")).to_have_count(0)
    staff.open("/min-side/sikkerhet/bekreft?til=/min-side/sikkerhet/mobil")
    expect(staff.page.locator("main")).not_to_contain_text("Logg ut og inn igjen")


def test_stored_pages_replace_a_proxys_error_but_not_the_gateways(
    new_client: NewWindow, testbed: Description
) -> None:
    visitor = new_client(viewport=SIZES[0], service_workers="allow")
    visitor.open("/katalog")
    page, answer = visitor.page, {"body": "Feil", "content_type": "text/html"}
    until(lambda: page.evaluate(ON_THE_DEVICE), what="the pages on the device")
    page.context.route("**/akutt", lambda route: route.fulfill(**answer))
    for answer["status"] in (502, 503, 504):
        page.goto(f"{visitor.url}/akutt")
        expect(page.get_by_role("button", name="Send og varsle vakten")).to_be_visible()
    answer["headers"] = {"X-Request-Id": "1"}
    assert page.goto(f"{visitor.url}/akutt").status == 504
    written = Path(testbed.data_dir, "lifeline", "outage", "localhost.html").read_text()
    assert 'href="tel:+4712345678"' in written
