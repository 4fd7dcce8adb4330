"""An editor changes contact points, and the pages that use them show the change."""

from __future__ import annotations

from playwright.sync_api import Page, expect

from tests.browser.conftest import NewWindow, Window
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support import seeded
from tests.support.waiting import until

FORM = "form[action='/kontaktpunkter/invoice']"


def write(editor: Window, **fields: str) -> None:
    """Fill in the form of the invoice desk and send it."""
    form = editor.page.locator(FORM)
    for name, text in fields.items():
        form.locator(f"[name={name}]").fill(text)
    form.locator("[type=submit]").click()


def reads(page: Page, text: str, *, shown: bool = True) -> None:
    """Reload until the text is shown, or gone, since changes propagate asynchronously."""

    def looked() -> bool:
        page.reload()
        return (text in page.locator("main").inner_text()) is shown

    until(looked, what=f"{text!r} {'on' if shown else 'gone from'} {page.url}")


def test_an_editor_changes_a_number_and_everybody_reads_it(new_client: NewWindow) -> None:
    editor = new_client(
        "operator", java_script_enabled=False, viewport={"width": 390, "height": 844}
    )
    outsider, firm = new_client(), new_client()
    outsider.open("/kontakt")
    firm.log_in(*FIRM_ADMIN, at="/foretaket")
    name = f"Gebyrkontoret {seeded.word(6)}"

    editor.log_in(*STAFF["editor"], at="/kontaktpunkter")
    expect(editor.page.locator("a[href='/kontaktpunkter/emergency']")).to_have_count(0)
    editor.page.click("a[href='/kontaktpunkter/invoice']")
    write(editor, name=name, phone="5550 002", email="")
    expect(editor.page.locator(".summary")).to_contain_text("Skriv et gyldig telefonnummer.")
    expect(editor.page.locator(f"{FORM} [name=name]")).to_have_value(name)
    write(editor, phone="", email="")
    expect(editor.page.locator(".summary")).to_contain_text("telefonnummer eller en e-postadresse")
    reads(outsider.page, name, shown=False)

    write(editor, phone="55 50 00 24", hours="10-14")
    item = editor.page.locator("li.item", has_text="Faktura og gebyr")
    expect(item).to_contain_text(name)
    reads(outsider.page, name)
    expect(outsider.page.locator("#invoice a[href='tel:+4755500024']")).to_have_text("55 50 00 24")
    expect(outsider.page.locator("#emergency a")).to_have_count(1)
    reads(firm.page, name)
    expect(firm.page.locator("[data-contact=invoice]")).to_contain_text("10-14")
    expect(firm.page.locator("footer")).to_contain_text(name)

    item.locator("a[href='/kontaktpunkter/invoice']").click()
    write(editor, phone="555", email="faktura@vann.example")
    expect(editor.page.locator(".summary")).to_contain_text("Skriv et gyldig telefonnummer.")
    reads(firm.page, "55 50 00 24")
    write(editor, phone="55 50 00 25")
    reads(firm.page, "55 50 00 25")
    expect(firm.page.locator("[data-contact=invoice]")).to_contain_text("faktura@vann.example")

    editor.open("/kontaktpunkter/invoice")
    editor.press("Fjern kontaktpunktet")
    editor.page.click("form[action$='/fjern'] [type=submit]")
    expect(item).to_contain_text("Ikke satt")
    reads(outsider.page, name, shown=False)


def test_concurrent_edits_of_different_fields_are_both_saved(new_client: NewWindow) -> None:
    one, other = new_client("operator"), new_client("operator")
    for editor in (one, other):
        editor.log_in(*STAFF["editor"])
    one.open("/kontaktpunkter/invoice")
    write(one, name="Gebyrkontoret", phone="55 50 00 24", hours="9-15")
    expect(one.page).to_have_url(f"{one.url}/kontaktpunkter")
    for editor in (one, other):
        editor.open("/kontaktpunkter/invoice")
    write(one, hours="10-14")
    expect(one.page).to_have_url(f"{one.url}/kontaktpunkter")
    write(other, phone="55 50 00 26")
    expect(other.page.locator(".summary")).to_contain_text("Noen andre")
    expect(other.page.locator(f"{FORM} [name=hours]")).to_have_value("10-14")
    expect(other.page.locator(f"{FORM} [name=phone]")).to_have_value("55 50 00 26")
    write(other)
    item = other.page.locator("li.item", has_text="Faktura og gebyr")
    expect(item).to_contain_text("55 50 00 26")
    expect(item).to_contain_text("10-14")


def test_zone_and_duty_centre_numbers_can_be_changed(new_client: NewWindow) -> None:
    editor = new_client("operator", java_script_enabled=False)
    editor.log_in(*STAFF["editor"], at="/kontaktpunkter/soner/nord")
    zone = editor.page.locator("form[action='/kontaktpunkter/soner/nord']")
    zone.locator("[name=phone]").fill("ring oss")
    zone.locator("[type=submit]").click()
    expect(editor.page.locator(".summary")).to_contain_text("Skriv et gyldig telefonnummer.")
    zone.locator("[name=phone]").fill("55 50 00 11")
    zone.locator("[type=submit]").click()
    expect(editor.page.locator("main")).to_contain_text("55 50 00 11")

    duty = new_client("operator", java_script_enabled=False)
    duty.log_in(*STAFF["duty"], at="/kontaktpunkter")
    duty.page.click("a[href='/kontaktpunkter/emergency']")
    expect(duty.page.locator("form[action$='/fjern']")).to_have_count(0)
    form = duty.page.locator("form[action='/kontaktpunkter/emergency']")
    form.locator("[name=phone]").fill("")
    form.locator("[type=submit]").click()
    expect(duty.page.locator(".summary")).to_contain_text("nummer kan ikke fjernes")
    expect(duty.page.locator(".duty-line .number")).to_contain_text("12 34 56 78")
