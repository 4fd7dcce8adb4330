"""Two people in Vadsø open a portal without SMS, and one decides a case while the other is away."""

from __future__ import annotations

from collections.abc import Iterator
from urllib.parse import urlsplit

import pyotp
import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from deploy.local.testbed import Testbed
from services.chassis import clock
from tests.browser.conftest import PASSWORD, NewWindow, Window
from tests.browser.maps import SIZES, look
from tests.journeys.cases import sent_in
from tests.journeys.phones import Phones
from tests.journeys.test_from_nothing import set_up
from tests.journeys.test_main_job_api import approve
from tests.journeys.visitor import Visitor
from tests.journeys.without_sms import enrol_app, register_firm
from tests.proofs.upgrade_data import letter, words_of

KARI, MAHTTE = "kari@vadso.example", "mahtte@vadso.example"
PROPERTY = {"kommunenr": "5607", "gnr": 8, "bnr": 12, "address": "Havnegata 1"}


@pytest.fixture
def testbed() -> Iterator[Description]:
    with Testbed(seed=False, settings={"TELEPHONY": "none"}) as system:
        yield system.here


def join(window: Window, link: str, name: str) -> None:
    page = window.page
    page.goto(link)
    page.fill("[name=name]", name)
    page.fill("[name=password]", PASSWORD)
    page.click("main form [type=submit]")
    page.wait_for_selector("[name=code]")
    look(page, "small-factor")
    page.fill("[name=code]", pyotp.TOTP(page.text_content(".key")).now())
    page.click("main form:has([name=code]) [type=submit]")
    page.wait_for_url("**/oppsett/klart")


def fill_step(window: Window, title: str, **values: str) -> None:
    assert window.page.locator(".summary").all_inner_texts() == []
    expect(window.page.locator("#neste")).to_contain_text(title)
    for name, value in values.items():
        window.page.fill(f"[name={name}]", value)
    look(window.page, f"small-{title}")


def work_through_checklist(kari: Window) -> None:
    page = kari.page
    fill_step(kari, "Kontoret", email=MAHTTE)
    page.check("[name=alone]")
    kari.press("Lagre og gå videre")
    fill_step(kari, "Soner", municipalities="5607", position="70.074, 29.749")
    page.select_option("[name=coordinate_system]", "25835")
    kari.press("Lagre og gå videre")
    fill_step(
        kari,
        "Kontaktpunkter",
        postal_address="Postboks 1\n9811 Vadsø",
        phone="55 50 00 97",
        email="va@vadso.example",
    )
    kari.press("Lagre og gå videre")
    kari.press("Ordne det")
    page.fill("[name=accessibility_url]", "https://uustatus.example/nb/erklaringer/1")
    page.fill("[name=controller]", "Vadsø kommune")
    page.fill("[name=officer_email]", "personvern@vadso.example")
    page.fill("[name='processors.0.name']", "Drift AS")
    page.fill("[name='processors.0.purpose']", "Drift av portalen")
    kari.press("Lagre")
    page.click("text=Fortsett med oppsettet")
    fill_step(kari, "Krypterte")  # the sandbox has neither TLS nor a backup
    expect(page.locator("main")).not_to_contain_text("Vaktplan")


def test_two_people_open_the_portal_and_one_decides_alone(
    testbed: Description,
    new_client: NewWindow,
    phones: Phones,
    capfd: pytest.CaptureFixture[str],
) -> None:
    vadso = ("--name", "Vadsø kommune", "--duty-phone", "55500098", "--administrator", KARI)
    assert set_up(testbed, *vadso) == 0
    kari, mahtte = (new_client("operator", viewport=size) for size in reversed(SIZES))
    pages: list[str] = []
    for window in (kari, mahtte):
        window.page.on("domcontentloaded", lambda page: pages.append(urlsplit(page.url).path))
    join(kari, capfd.readouterr().out.split()[-1], "Kari Nordvik")
    work_through_checklist(kari)
    join(mahtte, phones.link_to(MAHTTE, set()), "Máhtte Čáhppes")
    look(mahtte.page, "small-checklist-390")
    kari.press("Åpne portalen likevel")  # it has no backup yet
    kari.page.wait_for_url(f"{kari.url}/i-dag")
    look(kari.page, "small-queue")
    assert len(pages) <= 15, pages
    mahtte.page.close()

    def mails(address: str) -> list[str]:
        return [each["body"] for each in phones.messages(address)]

    cookies = {each["name"]: each["value"] for each in kari.page.context.cookies()}
    with (
        Visitor(testbed, compares=False) as applicant,
        Visitor(testbed, "operator", cookies=cookies, compares=False) as staff,
    ):
        ids = {each["email"]: each["person_id"] for each in staff.get("/operator/staff")["items"]}
        today = clock.today().isoformat()
        away = {"stand_in_id": ids[KARI], "starts_on": today, "ends_on": today}
        staff.post("/operator/absences", {"person_id": ids[MAHTTE], **away})
        waiting = kari.page.get_by_role("link", name="Foretak som venter")
        expect(waiting).to_have_count(0)
        firm = register_firm(applicant, mails)
        kari.open("/i-dag")
        expect(waiting).to_have_count(1)
        look(kari.page, "small-firm-waits")
        approve(staff, firm)
        enrol_app(applicant, mails, firm.email)
        case_id = sent_in(applicant, "PASL-FETT", properties=[PROPERTY])["case_id"]
        staff.act(case_id, "assign")
        kari.open(f"/saker/{case_id}")
        kari.press("Foreslå vedtak")
        proposal = kari.page.locator("form:has([name=outcome])")
        proposal.locator("[name=outcome][value=approved]").check()
        proposal.locator("[name=text]").fill("Søknaden er innvilget.")
        proposal.get_by_role("button", name="Foreslå vedtak").click()
        kari.finish("Fatt vedtak")
        assert applicant.get(f"/cases/{case_id}")["status"] == "approved"
        decision = words_of(letter(applicant, case_id, "decision"))
        assert all(x in decision for x in ("9811 Vadsø", "55 50 00 97", "va@vadso.example"))
        [entry] = staff.get("/operator/audit", params={"tag": "decided_alone"})["items"]
        assert entry["actor_name"] == "Kari Nordvik"

    resident = new_client(viewport=SIZES[0])
    for path in ("/", "/registrer", "/akutt"):
        resident.open(path)
        expect(resident.page.locator(".emergency a")).to_have_attribute("href", "tel:+4755500098")
        look(resident.page, f"small-public-{path[1:]}")
    expect(resident.page.locator("main form")).to_have_count(0)
