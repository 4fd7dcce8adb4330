"""A paper application, from its registration to a new decision after an appeal."""

from __future__ import annotations

from datetime import timedelta
from urllib.parse import urlsplit

from playwright.sync_api import expect

from services.chassis import clock
from tests.browser import notice
from tests.browser.maps import look
from tests.browser.test_owner_story import send, staff_window
from tests.journeys.conftest import STAFF
from tests.support.waiting import until


def post(window, case, title):
    """Print the case's waiting letters from the list, and mark them as sent."""
    page = window.page

    def is_listed():
        window.open(f"/brev-til-post?velg={case.split('/')[-1]}")
        return page.locator("label:has(:checked)", has_text=title).count()

    until(is_listed, what=f"the letter {title}")
    look(page, "paper-letters")
    with page.context.expect_event("response", lambda x: x.request.method == "POST") as printed:
        page.get_by_role("button", name="Skriv ut de valgte").click()
    assert printed.value.headers["content-type"] == "application/pdf"
    send(window, "Merk som sendt")
    window.open(case)
    expect(page.locator("#status")).not_to_contain_text("ikke sendt")


def rewrite_receipt(caseworker, case):
    page = caseworker.page

    def is_outdated():
        caseworker.open(f"/brev-til-post?velg={case.split('/')[-1]}")
        return page.get_by_role("button", name="Skriv på nytt").count()

    until(is_outdated, what="the receipt with the wrong name")
    with page.expect_navigation():
        page.get_by_role("button", name="Skriv på nytt").click()
    caseworker.open(case)


def receive(window, what, scan):
    window.reveal(f'a[href*="/fra-sokeren/"]:text-is("{what}")')
    window.page.get_by_role("link", name=what, exact=True).click()
    window.page.set_input_files("input[type=file]", scan)
    window.page.locator("[data-kept] .file").wait_for()


def decide(caseworker, approver, case, outcome):
    caseworker.open(case)
    caseworker.press("Foreslå vedtak")
    form = caseworker.page.locator('form[action$="/foresla"]')
    form.locator(f"[value={outcome}]").check()
    form.locator("[name=text]").fill("Vi har vurdert søknaden.")
    form.locator("[name=legal_basis]").fill("Abonnementsvilkårene")
    with caseworker.page.expect_navigation():
        form.get_by_role("button", name="Foreslå vedtak").click()
    approver.open(case)
    approver.finish("Fatt vedtak")
    post(caseworker, case, "Vedtak")


def test_a_paper_application_is_refused_appealed_and_decided_anew(new_client, inputs):
    scan = inputs["situasjonsplan.pdf"]
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"], at="/ny-sak/SAN")
    page = caseworker.page
    notice.look_up(page, "Eksempelveien 14")
    received = str(clock.today() - timedelta(days=4))
    send(
        caseworker,
        "Registrer saken",
        name="Pia Eier",
        postal_address="Postboks 7",
        received_on=received,
    )
    expect(page.locator(".summary")).to_contain_text("postnummer")
    page.set_input_files("[name=scan]", scan)
    look(page, "paper-form")
    send(caseworker, "Registrer saken", postal_address="Postboks 7\n5001 Fjordby")
    case = urlsplit(page.url).path
    expect(page.locator("main")).to_contain_text("Eksempelveien 14")

    page.get_by_role("link", name="Rett navn, adresse eller svar").click()
    page.wait_for_url("**/rett-opplysninger")
    look(page, "paper-correction")
    with page.expect_navigation():
        page.fill("[name=name]", "Pia Eiersen")
        page.fill("[name=reason]", "Skrivefeil")
        page.press("[name=reason]", "Enter")
    expect(page.locator("main")).to_contain_text("Pia Eiersen")
    rewrite_receipt(caseworker, case)

    caseworker.press("Ta saken")
    notice.request_two_items(caseworker)
    expect(page.locator("#status")).to_contain_text("Søkeren må svare")
    look(page, "paper-case")
    post(caseworker, case, "Vi trenger mer")
    receive(caseworker, "Svar på mangelbrev", scan)
    for item in page.locator("[name=items]").all():
        item.check()
    look(page, "paper-reply")
    send(caseworker, "Registrer")
    send(caseworker, "Godta svarene")

    approver = staff_window(new_client, "approver", case)
    decide(caseworker, approver, case, "refused")
    receive(caseworker, "Klage fra den som fikk vedtaket", scan)
    send(caseworker, "Registrer", text="Avslaget er urimelig.")
    approver.open(case)
    approver.press("Opphev vedtaket")
    look(approver.page, "paper-appeal")
    form = approver.page.locator('form[action$="/overturn_decision"]')
    form.locator("[name=reason]").fill("Klageren har rett.")
    with approver.page.expect_navigation():
        form.get_by_role("button", name="Opphev vedtaket").click()
    post(caseworker, case, "opphevet")

    decide(caseworker, approver, case, "approved")
    expect(page.locator("main .tag").first).to_contain_text("Godkjent")
