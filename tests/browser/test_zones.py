"""Zones are configured and cases routed to them, with and without JavaScript."""

from __future__ import annotations

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support import seeded


def open_routing(window: Window) -> None:
    window.press("Fordeling, foretak og innsyn")
    window.page.wait_for_selector("#administrer")
    window.reveal('form[action$="/sone"]')


def test_zone_is_created_and_a_case_is_routed_to_it(
    new_client: NewWindow, testbed: Description
) -> None:
    firm = new_client()
    case_id = received(testbed, "RORM")
    code = f"z{seeded.word()}"
    administrator = new_client("operator", java_script_enabled=False)
    administrator.log_in(*STAFF["administrator"], at="/soner")
    form = administrator.page.locator("form.card")
    form.locator("[name=code]").fill(code)
    form.locator("[name=name]").fill(f"Sone {code}")
    form.locator("[name=phone]").fill("+4755500019")
    form.locator("[name=ranges]").fill("Bergen vest")
    form.locator("[type=submit]").click()
    expect(administrator.page.locator(".summary")).to_contain_text("Linje 1 kan ikke leses")
    form = administrator.page.locator("form.card")
    expect(form.locator("[name=code]")).to_have_value(code)
    expect(form.locator("[name=ranges]")).to_have_value("Bergen vest")
    form.locator("[name=ranges]").fill("9901 7/1-9")
    form.locator("[type=submit]").click()
    expect(administrator.page.locator("li.item", has_text=code)).to_contain_text("9901 7/1-9")

    caseworker = new_client("operator", viewport={"width": 390, "height": 844})
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    open_routing(caseworker)
    caseworker.page.select_option("[name=zone]", code)
    caseworker.press("Flytt til sonen")
    expect(caseworker.page.locator("#fakta")).to_contain_text(f"Sone {code}")
    expect(caseworker.page.locator("#tidslinje")).to_contain_text("Flyttet til en annen sone")
    open_routing(caseworker)
    caseworker.page.select_option("[name=person_id]", label="Siri Saksbehandler")
    caseworker.press("Gi saken til")
    expect(caseworker.page.locator("#fakta")).to_contain_text("Siri Saksbehandler")
    caseworker.open("/?vis=alle")
    caseworker.page.click("#filtre > summary")
    caseworker.page.select_option("[name=zone]", label=f"Sone {code}")
    caseworker.page.click(".queue-filters [type=submit]")
    shown = caseworker.page.locator("#ko [data-row]")
    expect(shown).to_have_count(1)
    expect(shown).to_have_attribute("data-row", case_id)
    caseworker.page.click("#filtre > summary")
    caseworker.page.get_by_role("link", name="Fjern filtrene").click()
    caseworker.page.wait_for_url(lambda url: code not in url)
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    expect(firm.page.locator("#fakta")).to_contain_text(f"Sone {code}")
    expect(firm.page.locator("#fakta a[href='tel:+4755500019']")).to_be_visible()
