"""A user's own data, and membership of two firms."""

from __future__ import annotations

import pyotp

from services.chassis import clock
from tests.journeys.conftest import FIRM_ADMIN, OTHER_FIRM, NewFirm
from tests.journeys.test_main_job_api import registration_of
from tests.journeys.visitor import PASSWORD

EMAIL, MOBILE = "begge@nytt.example", "+4741000002"


def test_erasure_is_guarded_against_mistakes(new_tab):
    person = new_tab(FIRM_ADMIN, "/min-side/personvern")
    person.follow(within="a[href='/min-side/mine-data.json']")
    assert 'attachment; filename="mine-data.json"' in person.response.headers["content-disposition"]
    assert person.open("/min-side/personvern").press("Slett brukeren min").all("#f-sure-wrong")
    person.check("sure")
    assert "siste administratoren" in person.press("Slett brukeren min").text(".summary")


def test_an_invitation_opens_in_its_language(new_tab, firm_admin, phones):
    email = "english@nytt.example"
    firm_admin.post("/firm/invitations", {"email": email, "roles": ["reader"], "language": "en"})
    tab = new_tab(None, phones.link_to(email, set()))

    assert tab.one("html")["lang"] == "en"
    assert tab.one("main input[name=language][checked]")["value"] == "en"
    assert tab.open("/logg-inn").one("html")["lang"] == "en"


def test_user_in_two_firms_switches_firm(new_tab, phones):
    def invitation_from(account):
        inviter, seen = new_tab(account, "/brukere"), phones.ids(EMAIL)
        inviter.fill("email", EMAIL)
        inviter.check("roles=reader")
        inviter.press("Send invitasjonen")
        return phones.link_to(EMAIL, seen)

    both = new_tab(None, invitation_from(FIRM_ADMIN))
    for name, value in {"name": "Begge To", "mobile": MOBILE, "password": PASSWORD}.items():
        both.fill(name, value)
    with phones.code_to(MOBILE) as code:
        both.press("Gå videre").fill("code", code())
    both.press("Bekreft og bli bruker")
    both.open(invitation_from(OTHER_FIRM)).press("Ta imot invitasjonen")

    again = new_tab(None, "/logg-inn")
    again.fill("email", EMAIL)
    again.fill("password", PASSWORD)
    with phones.code_to(MOBILE) as code:
        again.press(within="form:has([name=password])").fill("code", code())
    again.press(within="form:has([name=code])")
    choice = "section:has(#velg-foretak)"
    first, second = (text.partition(",")[0] for text in again.texts(f"{choice} button"))
    assert first in again.press(first, choice).text("a.person")
    assert first not in again.press(second, "details.switch").text("a.person")


def test_a_worker_with_a_foreign_number_joins_with_an_app(new_tab, phones):
    email = "marek@nytt.example"
    inviter, seen = new_tab(FIRM_ADMIN, "/brukere"), phones.ids(email)
    inviter.fill("email", email)
    inviter.check("roles=field_worker")
    inviter.press("Send invitasjonen")
    worker = new_tab(None, phones.link_to(email, seen))
    for name, value in {"name": "Marek Ny", "mobile": "+48512345678", "password": PASSWORD}.items():
        worker.fill(name, value)
    assert "lar du feltet stå tomt" in worker.press("Gå videre").text()
    worker.fill("mobile", "")
    worker.fill("password", PASSWORD)

    assert "Marek Ny" in set_up_app(worker.press("Gå videre")).text("a.person")


def test_a_firm_registers_without_a_mobile_and_its_first_login_sets_up_an_app(new_tab, phones):
    firm, visitor = NewFirm.made_up(), new_tab(None, "/").visitor
    seen = phones.ids(firm.email)
    body = registration_of(firm)
    del body["admin"]["mobile"]
    visitor.post("/registrations", body)
    founder = new_tab(None, phones.link_to(firm.email, seen))
    founder.press(within="main form:has([name=token])")
    founder.open("/logg-inn").fill("email", firm.email)
    founder.fill("password", PASSWORD)
    seen = phones.ids(firm.email)
    founder.press(within="form:has([name=password])").open(phones.link_to(firm.email, seen))

    assert set_up_app(founder.follow("Bruk en autentiseringsapp")).all("a.person")


def set_up_app(tab):
    tab.fill("code", pyotp.TOTP(tab.text(".key")).at(clock.now()))
    return tab.press(within="form:has([name=code])")
