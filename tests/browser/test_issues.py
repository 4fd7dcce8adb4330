"""A problem with the portal is reported from the affected page, answered and published."""

from __future__ import annotations

import re
from pathlib import Path

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import STAFF
from tests.journeys.phones import Phones
from tests.support import seeded


def test_problem_is_reported_anonymously_and_resolved(
    new_client: NewWindow, inputs: dict[str, Path], phones: Phones
) -> None:
    mark = seeded.word()
    email, seen = f"ola-{mark}@hage.example", phones.ids(f"ola-{mark}@hage.example")
    visitor = new_client(viewport=SIZES[0], java_script_enabled=False)
    page = visitor.page
    visitor.open("/katalog/RORM")
    page.click("#om-portalen > summary")
    page.get_by_role("contentinfo").get_by_role("link", name="Meld en feil").click()
    expect(page.locator(".facts")).to_contain_text("/katalog/RORM")
    page.fill("[name=text]", f"Jeg finner ikke skjemaet {mark}")
    page.fill("[name=email]", email)
    page.click("text=Send feilmeldingen")
    expect(page.locator(".receipt")).to_contain_text("F-")
    page.set_input_files("[name=photo]", inputs["målsatt skisse.png"])
    page.click("text=Send bildet")
    expect(page.get_by_text("Bildet er mottatt.")).to_be_visible()

    administrator = new_client("operator", viewport=SIZES[1])
    desk = administrator.page
    administrator.log_in(*STAFF["administrator"], at="/feilmeldinger")
    look(desk, "issues-1280")
    desk.get_by_role("link", name=re.compile(mark)).click()
    expect(desk.locator(".pictures img")).to_have_count(1)
    administrator.press("Gjør den til en kjent feil")
    desk.fill('[name="title.nb"]', f"Skjemaet er borte {mark}")
    desk.fill('[name="workaround.nb"]', "Søk etter det.")
    administrator.press("Publiser")
    desk.get_by_label("Rettet").check()
    desk.fill("[name=answer]", "Skjemaet er tilbake.")
    look(desk, "issue-1280")
    administrator.press("Lagre og send")
    assert "/status" in phones.link_to(email, seen)

    page.reload()
    expect(page.get_by_text("Skjemaet er tilbake.")).to_be_visible()
    reader = new_client(viewport=SIZES[0])
    reader.open("/status")
    expect(reader.page.get_by_text(f"Skjemaet er borte {mark}")).to_be_visible()
    look(reader.page, "status-390")
    reader.open("/meld-feil?side=/saker")
    look(reader.page, "report-390")
