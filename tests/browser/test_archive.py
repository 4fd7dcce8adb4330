"""An archivist resolves hand-overs that the archive has refused, without JavaScript."""

from __future__ import annotations

import re

from playwright.sync_api import Locator, expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import look
from tests.journeys.cases import received
from tests.support.archive import handing_over
from tests.support.waiting import until

ARCHIVIST = ("arkiv@vann.example", "+4790000017")


def listed(archivist: Window, case_id: str) -> Locator:
    """Reload the desk and return the case's entries on it."""
    archivist.open("/arkiv")
    return archivist.page.locator(f'.item:has(a[href^="/saker/{case_id}/"])')


def case_number(archivist: Window, case_id: str) -> list[str]:
    archivist.open(f"/saker/{case_id}")
    return archivist.page.locator('dt:text-is("Saksnummer i arkivet") + dd').all_inner_texts()


def test_an_archivist_resolves_refused_hand_overs(
    new_client: NewWindow, testbed: Description
) -> None:
    archivist = new_client("operator", java_script_enabled=False)
    archivist.log_in(*ARCHIVIST)
    page = archivist.page
    with handing_over(testbed, archive_part="VANN"):
        first, second = received(testbed, "VMAL"), received(testbed, "VMAL")
        until(lambda: listed(archivist, second).count(), what="the archive's refusal")
        item = listed(archivist, first).first
        expect(item).to_contain_text("Arkivet godtar ikke innholdet i meldingen.")
        expect(item).to_contain_text("Arkivdelen VANN finnes ikke.")
        manual = item.get_by_role("link", name="Arkivert manuelt").get_attribute("href") or ""
        look_at(new_client, "/arkiv", manual)

        page.get_by_role("link", name="Oppsett av arkivering").click()
        page.get_by_label("Arkivdel (valgfritt)").fill("VA")
        archivist.press("Lagre")
        item = listed(archivist, first).first
        entry = item.locator("h3 a").get_attribute("href") or ""
        item.get_by_role("button", name="Send på nytt").click()
        expect(page.locator(f'a[href="{entry}"]')).to_have_count(0)
        [number] = until(lambda: case_number(archivist, first), what="the case number")
        assert re.fullmatch(r"\d{4}/\d+", number)
        archivist.open(entry)
        expect(page.locator('dt:text-is("Arkiv") + dd')).to_contain_text(f"{number}-1")

        listed(archivist, second).first.get_by_role("link", name="Arkivert manuelt").click()
        page.get_by_label("Nummer i arkivet").fill("sak 12")
        archivist.press("Bekreft")
        expect(page.locator(".wrong")).to_contain_text("Skriv nummeret som 2026/4711")
        expect(page.get_by_label("Nummer i arkivet")).to_have_value("sak 12")
        page.get_by_label("Nummer i arkivet").fill("2026/12-1")
        archivist.press("Bekreft")
        assert case_number(archivist, second) == ["2026/12"]


def look_at(new_client: NewWindow, *paths: str) -> None:
    """Check the pages' accessibility and width on a phone."""
    window = new_client("operator", viewport={"width": 390, "height": 844})
    window.log_in(*ARCHIVIST)
    for number, path in enumerate(paths):
        window.open(path)
        look(window.page, f"archive-{number}")
