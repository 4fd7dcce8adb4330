"""Firms in the browser: search, registration, profiles, suspension and private persons."""

from __future__ import annotations

import re
from datetime import timedelta
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Page, expect
from pypdf import PdfReader

from deploy.local.description import Description
from services.chassis import clock
from tests.browser.conftest import NewWindow, Window
from tests.browser.fitting import beyond_the_edge
from tests.journeys.accounts import approved_rival
from tests.journeys.conftest import STAFF, NewFirm
from tests.journeys.phones import Phones
from tests.support.waiting import until

PHONE = {"width": 390, "height": 844}
PRIVATE_PERSON = "010170 12345"


@pytest.fixture
def firm(testbed: Description, phones: Phones) -> NewFirm:
    """Register and approve a new firm."""
    return approved_rival(testbed, phones)


def ensure_fits(page: Page) -> None:
    """Assert that the page has no horizontal overflow and exactly one `h1`."""
    assert beyond_the_edge(page) == 0, page.url
    assert page.locator("h1").count() == 1, page.url


def test_empty_search_offers_a_prefilled_registration(new_client: NewWindow) -> None:
    visitor = new_client(viewport=PHONE)
    page = visitor.page
    visitor.open("/finn-firma?q=Qvxzt+Qwxk")
    expect(page.locator("#treff")).to_have_text("0 treff")
    visitor.press("Registrer foretak")
    page.wait_for_url("**/registrer**")
    expect(page.locator("[name='firm.name']")).to_have_value("Qvxzt Qwxk")
    expect(page.get_by_label("Brønnborer")).to_be_visible()
    ensure_fits(page)


def test_changing_the_organisation_number_updates_the_name(new_client: NewWindow) -> None:
    visitor = new_client()
    visitor.open("/registrer")
    name = visitor.page.locator("#f-firm-name")
    for orgnr, found in (("316611443", "Trykksone AS"), ("318414866", "Sandfang Service DA")):
        visitor.page.fill("[data-lookup]", orgnr)
        visitor.page.locator("[data-lookup]").blur()
        expect(name).to_have_value(found)
    visitor.page.reload()
    expect(name).to_have_value("Sandfang Service DA")
    name.fill("Sandfang")
    visitor.page.fill("[data-lookup]", "316611443")
    visitor.page.locator("[data-lookup]").blur()
    expect(name).to_have_value("Trykksone AS")


def test_private_person_is_referred_to_the_right_forms(new_client: NewWindow) -> None:
    visitor = new_client()
    page = visitor.page
    visitor.open("/registrer")
    page.fill("[name=orgnr]", PRIVATE_PERSON)
    page.click("main form [type=submit]:not([name=go])")
    page.wait_for_load_state()
    forms = page.get_by_role("link", name="Skjemaer for privatpersoner").first
    expect(forms).to_have_attribute("href", "https://www.fjordby.example/skjema")
    assert PRIVATE_PERSON not in page.content(), "the number is shown to nobody"
    visitor.open(f"/finn-firma?q={PRIVATE_PERSON.replace(' ', '')}")
    expect(page.get_by_role("heading", name="Er du privatperson?")).to_be_visible()


def test_each_utility_has_its_own_host_branding_and_phone_numbers(
    new_client: NewWindow, testbed: Description
) -> None:
    visitor = new_client()
    page = visitor.page
    for host, name, theme, phone in (
        ("localhost", "Fjordby Vann", "theme-fjord", "+4712345678"),
        ("vestvik.localhost", "Vestvik VA", "theme-furu", "+4712345680"),
    ):
        page.goto(f"http://{host}:{testbed.port}/")
        expect(page.locator("header .brand b")).to_have_text(name)
        expect(page.locator("html")).to_have_class(re.compile(rf"\b{theme}\b"))
        expect(page.locator(f".emergency a[href='tel:{phone}']")).to_be_visible()
        ensure_fits(page)


def test_firm_edits_its_profile_applies_elsewhere_and_adds_qualifications(
    new_client: NewWindow, firm: NewFirm, phones: Phones, inputs: dict[str, Path]
) -> None:
    administrator = new_client(viewport=PHONE)
    page = administrator.page
    administrator.log_in(firm.email, firm.mobile, at="/foretaket")
    ensure_fits(page)
    page.fill("[name='emails.contact']", "ikke en adresse")
    administrator.press("Lagre")
    expect(page.locator(".summary")).to_be_visible()
    new = f"kontakt.{firm.orgnr}@nytt.example"
    seen = phones.ids(new)
    page.fill("[name='emails.contact']", new)
    page.get_by_label("Landmåler").check()
    administrator.press("Lagre")
    expect(page.locator("main")).to_contain_text(f"Venter på at {new} blir bekreftet")
    expect(page.get_by_label("Landmåler")).to_be_checked()

    link = urlsplit(phones.link_to(new, seen))
    anybody = new_client()
    anybody.open(f"{link.path}?{link.query}")
    anybody.press("Ja, adressen er vår")
    expect(anybody.page.locator("h1")).to_have_text("Bekreftet")
    anybody.open(f"{link.path}?{link.query}")
    anybody.press("Ja, adressen er vår")
    expect(anybody.page.locator(".summary")).to_be_visible()

    administrator.open("/foretaket/verk")
    administrator.press("Søk om godkjenning hos Vestvik vatn og avløp")
    waiting = page.locator("li", has_text="Vestvik").get_by_text("Venter på godkjenning")
    expect(waiting).to_be_visible()
    ensure_fits(page)

    administrator.open("/foretaket/kompetanse")
    administrator.press("Send til kontroll")
    expect(page.locator(".summary li")).to_have_count(3)
    page.select_option("[name=type]", "adk1")
    page.fill("[name=number]", "ADK-4711")
    page.fill("[name=holder]", "Nils Nyrør")
    page.fill("[name=issued_on]", (clock.today() - timedelta(days=100)).isoformat())
    page.set_input_files("[name=proof]", inputs["situasjonsplan.pdf"])
    administrator.press("Send til kontroll")
    expect(page.locator("li h2")).to_have_text("ADK1-sertifikat")
    expect(page.get_by_text("Venter på kontroll")).to_be_visible()
    ensure_fits(page)
    ensure_verified(new_client("operator"), firm)
    page.reload()
    expect(page.locator("li").get_by_text("Bekreftet", exact=True)).to_be_visible()


def ensure_verified(registrar: Window, firm: NewFirm) -> None:
    """Find the qualification in the registrar's queue and verify it."""
    registrar.log_in(*STAFF["registrar"], at="/foretak")
    registrar.page.click("text=Kompetanse som venter")
    row = registrar.page.locator("li", has_text=f"Nyrør {firm.orgnr} AS")
    row.get_by_role("link", name="Se dokumentasjonen").click()
    expect(registrar.page.locator(".sheet image")).to_be_attached()
    ensure_fits(registrar.page)
    registrar.page.go_back()
    row.get_by_role("button", name="Bekreft").click()
    expect(row).to_have_count(0)


def test_registrar_suspends_and_reinstates_a_firm(new_client: NewWindow, firm: NewFirm) -> None:
    registrar = new_client("operator", viewport=PHONE)
    page = registrar.page
    registrar.log_in(*STAFF["registrar"], at=f"/foretak?q={firm.orgnr}")
    page.click(f"main a:has-text('Nyrør {firm.orgnr} AS')")
    ensure_fits(page)
    page.click("summary:has-text('Sperr for innsending')")
    page.fill("details[open] [name=reason]", "Ubetalte gebyr")
    page.click("details[open] [type=submit]")
    expect(page.get_by_text("Ubetalte gebyr")).to_be_visible()
    ensure_fits(page)

    stopped = new_client()
    stopped.log_in(firm.email, firm.mobile, at="/foretaket")
    expect(stopped.page.locator(".note").first).to_contain_text("har sperret foretaket")
    expect(stopped.page.locator(".note").first).to_contain_text("Ubetalte gebyr")
    letter = stopped.page.get_by_role("link", name="Foretaket er sperret for innsending")
    until(lambda: stopped.page.reload() and letter.count(), what="the letter")
    letter.click()
    with stopped.page.expect_download() as download:
        stopped.page.locator("#vist a[download]").click()
    paper = " ".join(page.extract_text() for page in PdfReader(download.value.path()).pages)
    assert "Ubetalte gebyr" in paper
    assert firm.orgnr in paper.replace(" ", "")

    registrar.page.reload()
    expect(registrar.page.get_by_role("link", name="Foretaket er sperret")).to_be_visible()
    registrar.press("Opphev sperringen")
    expect(page.locator(".tag").first).to_have_text("Godkjent")
