"""Zones are configured and cases routed to them, with and without JavaScript."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from services.chassis.norway.utm import to_utm32
from tests.browser import notice
from tests.browser.conftest import NewWindow, Window
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support import seeded

pytestmark = pytest.mark.proof

PLACE = "Kumlokkvegen 10"


def send_in(firm: Window, inputs: dict[str, Path], address: str) -> str:
    """Submit a notice for a property found by address lookup."""
    case_id = notice.begin(firm)
    notice.look_up(firm.page, address)
    notice.go_on(firm, "work")
    notice.fill_work(firm.page)
    notice.go_on(firm, "parties")
    notice.fill_parties(firm.page)
    notice.go_on(firm, "attachments")
    notice.attach(firm.page, "LEDNINGSKART", [inputs["situasjonsplan.pdf"]])
    notice.attach(firm.page, "MALSATT_SKISSE", [inputs["fdv oljeutskiller.pdf"]])
    firm.press("Til oppsummering")
    firm.page.wait_for_url("**/oppsummering")
    firm.press("Send inn")
    firm.page.wait_for_url("**/kvittering")
    return case_id


def test_property_is_routed_to_the_zone_that_contains_its_position(
    new_client: NewWindow, inputs: dict[str, Path]
) -> None:
    """The position takes precedence over the cadastral number's zone."""
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    found = firm.page.request.get(f"{firm.url}/api/v1/addresses", params={"q": PLACE}).json()
    east, north = to_utm32(found["items"][0]["lat"], found["items"][0]["lon"])
    around = [(-5, -5), (5, -5), (5, 5), (-5, 5)]
    code = f"z{seeded.word()}"
    administrator = new_client("operator", java_script_enabled=False)
    administrator.log_in(*STAFF["administrator"])
    administrator.open("/soner")
    form = administrator.page.locator("form.card")
    form.locator("[name=code]").fill(code)
    form.locator("[name=name]").fill(f"Kai {code}")
    outline = "\n".join(f"{east + x:.2f} {north + y:.2f}" for x, y in around)
    form.locator("[name=polygons]").fill(outline)
    form.locator("[type=submit]").click()
    expect(administrator.page.locator("li.item", has_text=code)).to_contain_text("område på kart")
    case_id = send_in(firm, inputs, PLACE)
    firm.open(f"/saker/{case_id}")
    expect(firm.page.locator("#fakta")).to_contain_text(f"Kai {code}")


def test_zone_is_created_and_a_case_is_routed_to_it(
    new_client: NewWindow, testbed: Description
) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    case_id = received(testbed, "RORM")
    code = f"z{seeded.word()}"
    administrator = new_client("operator", java_script_enabled=False)
    administrator.log_in(*STAFF["administrator"])
    administrator.open("/soner")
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
    caseworker.log_in(*STAFF["caseworker"])
    caseworker.open(f"/saker/{case_id}")
    caseworker.press("Fordel saken")
    caseworker.page.select_option("[name=zone]", code)
    caseworker.press("Flytt til sonen")
    expect(caseworker.page.locator("#fakta")).to_contain_text(f"Sone {code}")
    expect(caseworker.page.locator("#tidslinje")).to_contain_text("Flyttet til en annen sone")
    caseworker.press("Fordel saken")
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
    firm.open(f"/saker/{case_id}")
    expect(firm.page.locator("#fakta")).to_contain_text(f"Sone {code}")
    expect(firm.page.locator("#fakta a[href='tel:+4755500019']")).to_be_visible()
