"""An administrator checks readiness and imports cases from the previous system."""

from __future__ import annotations

from collections.abc import Callable

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support import seeded
from tests.support.waiting import until

HEADER = "Saksnummer;Sakstype;Status;Tittel;Mottatt;Orgnr;Foretak;Gnr;Bnr"


def test_imported_cases_are_found_by_their_old_number(new_client: NewWindow) -> None:
    number = f"2019/{seeded.generator().randrange(10**7, 10**8)}"
    rest = "12.03.2019;311 153 056;Fjordby Rør AS"
    lines = [
        HEADER,
        f"{number}1;Rørleggermelding;I arkivet {number};Ny stikkledning;{rest};164;123",
        f"{number}2;Rørleggermelding;Under behandling;Bytte av rør;{rest};0;0",
    ]
    administrator = new_client("operator", viewport=SIZES[0])
    page = administrator.page
    administrator.log_in(*STAFF["administrator"], at="/import")
    content = "\r\n".join(lines).encode("cp1252")
    file = {"name": "saker.csv", "mimeType": "text/csv", "buffer": content}
    page.set_input_files("[name=file]", file)  # type: ignore[arg-type] # an in-memory file
    administrator.press("Les filen")
    expect(page.locator("[role=status]").first).to_contain_text("2 nye rader")

    word = page.locator("#ord + * + ul li", has_text=f"I arkivet {number}")
    reloaded(administrator, lambda: word.count() == 1)
    look(page, "import-390")
    word.locator("select").select_option(label="Avsluttet")
    word.locator("[type=submit]").click()
    administrator.open(f"/import/rad?nr={number}2")
    page.fill("[name=gnr]", "164/7")
    look(page, "import-rad-390")
    administrator.press("Lagre")
    go = page.locator("button", has_text="Før over")
    reloaded(administrator, lambda: go.count() == 1 and not word.count())
    go.click()

    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    shown = firm.page.locator("main li", has_text="Ny stikkledning")

    def found() -> bool:
        firm.open(f"/saker?q={number}1")
        return shown.count() == 1

    until(found, what="the old case")
    shown.locator("a").first.click()
    expect(firm.page.locator("main")).to_contain_text(f"{number}1")
    expect(firm.page.locator("#tidslinje")).to_contain_text("Hentet fra det gamle systemet")


def reloaded(window: Window, is_there: Callable[[], bool]) -> None:
    """Reload the import page until the condition holds."""

    def look_again() -> bool:
        window.open("/import")
        return is_there()

    until(look_again, what="the rows read")


def test_administrator_sees_readiness_and_the_utilitys_name(new_client: NewWindow) -> None:
    for size in SIZES:
        administrator = new_client("operator", viewport=size)
        administrator.log_in(*STAFF["administrator"], at="/oppsett/klart")
        expect(administrator.page.locator("#ferdig")).to_contain_text("Vaktplan")
        expect(administrator.page.locator("main")).to_contain_text("begynner med https")
        look(administrator.page, f"klart-{size['width']}")
        administrator.open("/oppsett/vannverket")
        look(administrator.page, f"vannverket-{size['width']}")
        administrator.page.fill("[name=position]", "langt mot nord")
        administrator.press("Lagre")
        expect(administrator.page.locator(".summary")).to_be_visible()


def test_the_public_pages_name_what_the_administrator_entered(new_client: NewWindow) -> None:
    administrator = new_client("operator")
    administrator.log_in(*STAFF["administrator"])
    page, declaration = administrator.page, "https://uustatus.example/nb/erklaringer/1"
    administrator.open("/oppsett/personvern")
    page.fill("[name=accessibility_url]", declaration)
    page.fill("[name=controller]", "Fjordby kommune <VA>")
    page.fill("[name=officer_email]", "personvern@vann.example")
    page.fill("[name='processors.2.name']", "Drift AS")
    page.fill("[name='processors.2.purpose']", "")
    administrator.press("Lagre")
    expect(page.locator("[name='processors.2.purpose']")).to_have_attribute("aria-invalid", "true")
    look(page, "personvern-feil")
    page.fill("[name='processors.2.purpose']", "Drift av portalen")
    administrator.press("Lagre")

    visitor = new_client()
    visitor.open("/personvern")
    for text in ("Fjordby kommune <VA>", "personvern@vann.example", "Drift AS: Drift av portalen"):
        expect(visitor.page.locator("main")).to_contain_text(text)
    look(visitor.page, "personvern")
    visitor.open("/tilgjengelighet")
    expect(visitor.page.locator(f"main a[href='{declaration}']")).to_be_visible()
