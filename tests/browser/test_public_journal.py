"""An archivist searches, corrects and shields entries, and the public sees the masked journal."""

from __future__ import annotations

import re

import httpx
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.maps import look
from tests.browser.test_archive import ARCHIVIST
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support.waiting import until

MARKER = "Kvikksølvsen"


def test_a_corrected_and_shielded_entry_in_the_public_journal(
    new_client: NewWindow, testbed: Description
) -> None:
    case_id = received(testbed, "RORM")
    archivist = new_client("operator", java_script_enabled=False)
    page = archivist.page
    archivist.log_in(*ARCHIVIST, at=f"/saker/{case_id}")
    number = re.findall(r"VA-\d{4}-\d{6}", page.title() + page.inner_text("main"))[0]
    public = new_client("contractor", viewport={"width": 390, "height": 844})

    def published(words: str) -> str:
        public.open(f"/offentlig-journal?q={words}")
        return " ".join(public.page.locator("main .list").all_inner_texts())

    until(lambda: "Kvittering" in published(number), what="the published entries")
    archivist.open("/journal")
    page.get_by_label("Søk i journalen").last.fill(f"{number}-1")
    archivist.press("Søk")
    page.get_by_role("link", name="Innsendt skjema").click()
    page.get_by_text("Rett journalposten").click()
    page.get_by_label("Tittel", exact=True).fill(f"Søknad for {MARKER}")
    page.get_by_label("Avsender", exact=True).fill(f"Ola {MARKER}")
    archivist.press("Lagre rettingen")
    expect(page.get_by_label("Avsender", exact=True)).to_have_value(f"Ola {MARKER}")
    page.get_by_label("Hvorfor rettes den?").fill("Sendt på vegne av eier")
    archivist.press("Lagre rettingen")
    expect(page.get_by_text(f"ble rettet til «Søknad for {MARKER}»")).to_be_visible()
    assert f"Fra Ola {MARKER}" in published(MARKER)

    page.get_by_label("Hjemmel").select_option("PERSONLIGE_FORHOLD")
    page.get_by_label("Begrunnelse").fill("Helseopplysninger")
    archivist.press("Skjerm dokumentet")
    assert published(MARKER) == ""
    assert "Avskjermet" in published(number)
    assert MARKER not in public.page.content()
    look(public.page, "public-journal-390")
    xml = httpx.get(f"{testbed.base_url}/public-journal.xml?q={number}").text
    assert (f"{number}-1<" in xml, MARKER in xml) == (True, False)

    public.open("/offentlig-journal?since=2026-02-30")
    expect(public.page.locator(".wrong")).to_contain_text("dato")


def test_two_people_put_a_retention_rule_in_force(new_client: NewWindow) -> None:
    archivist = new_client("operator", java_script_enabled=False)
    archivist.log_in(*ARCHIVIST, at="/kassasjon")
    archivist.page.get_by_label("Sakstype").select_option("VMAL")
    archivist.page.get_by_label("Antall år").fill("25")
    archivist.page.get_by_label("Grunnlag").fill("Kassasjonsplan 4.2")
    archivist.press("Foreslå regelen")
    own = archivist.page.locator(".item", has_text="Kassasjonsplan 4.2")
    expect(own).to_contain_text("En annen må godkjenne")

    administrator = new_client("operator", viewport={"width": 390, "height": 844})
    administrator.log_in(*STAFF["administrator"], at="/kassasjon")
    look(administrator.page, "retention-390")
    rule = administrator.page.locator(".item", has_text="Kassasjonsplan 4.2")
    rule.get_by_role("button", name="Godkjenn regelen").click()
    expect(rule).to_contain_text("Godkjent av")
    rule.get_by_role("button", name="Avslutt regelen").click()
    expect(rule).to_have_count(0)


def test_a_case_type_is_left_out_of_the_public_journal(
    new_client: NewWindow, testbed: Description
) -> None:
    received(testbed, "SAN")
    journal = f"{testbed.base_url}/public-journal.xml"
    title = httpx.get(f"{testbed.base_url}/api/v1/catalogue/SAN").json()["title"]["nb"]
    until(lambda: title in httpx.get(journal).text, what="the published entries")
    archivist = new_client("operator")
    archivist.log_in(*ARCHIVIST, at="/journal/offentlig")
    archivist.page.get_by_text("Sakstyper som ikke publiseres (0)").click()
    archivist.page.get_by_role("checkbox", name=title, exact=True).check()
    look(archivist.page, "public-journal-types-1280")
    archivist.press("Lagre")
    expect(archivist.page.get_by_text("Sakstyper som ikke publiseres (1)")).to_be_visible()
    assert title not in httpx.get(journal).text


def test_a_shielded_application_leaves_the_firms_page(
    new_client: NewWindow, testbed: Description
) -> None:
    case_id = received(testbed, "SAN", owner_name=f"Ola {MARKER}")
    firm = new_client("contractor", viewport={"width": 390, "height": 844})
    firm.log_in(*FIRM_ADMIN)

    def shown() -> str:
        firm.open(f"/saker/{case_id}")
        return firm.page.content()

    assert MARKER in shown()
    number = re.findall(r"VA-\d{4}-\d{6}", firm.page.inner_text("main"))[0]
    archivist = new_client("operator")
    archivist.log_in(*ARCHIVIST)
    page = archivist.page
    entry = page.get_by_role("link", name="Innsendt skjema")

    def is_journalled() -> bool:
        archivist.open(f"/journal?q={number}-1")
        return entry.count() == 1

    until(is_journalled, what="the application's entry")
    entry.click()
    page.get_by_label("Hjemmel").select_option("PERSONLIGE_FORHOLD")
    page.get_by_label("Begrunnelse").fill("Skjermet adresse")
    for confirmation in page.get_by_label("Foretaket har fått dette dokumentet").all():
        confirmation.check()
    look(page, "shield-application-1280")
    archivist.press("Skjerm dokumentet")
    until(lambda: MARKER not in shown(), what="the withheld answers")
    assert "skjermet noen av svarene" in shown()
    look(firm.page, "shielded-case-390")
