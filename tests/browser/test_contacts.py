"""After a conflict, the page's script restores only the fields that the editor changed."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow, Window
from tests.journeys.conftest import STAFF

FORM = "form[action='/kontaktpunkter/invoice']"


def write(editor: Window, **fields: str) -> None:
    """Fill in the form of the invoice desk and send it."""
    form = editor.page.locator(FORM)
    for name, text in fields.items():
        form.locator(f"[name={name}]").fill(text)
    form.locator("[type=submit]").click()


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
