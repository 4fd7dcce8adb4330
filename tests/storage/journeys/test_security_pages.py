"""The security pages for a lost phone, a new number or password, and an old login."""

from __future__ import annotations

import pytest

from tests.journeys.accounts import new_account
from tests.journeys.visitor import PASSWORD

SECURITY = "/min-side/sikkerhet"
NEW_PASSWORD = "kumlokk-og-rist-88"


@pytest.fixture
def nora(testbed):
    """A user of an approved firm whose only second factor is SMS."""
    return new_account(testbed)


def test_user_without_a_mobile_enrols_one_through_a_mailed_link(new_tab, firm_admin, nora, phones):
    """The firm's administrator has removed the lost phone, and the page explains this."""
    [row] = firm_admin.get("/firm/users", params={"q": nora.email})["items"]
    checked = {"checked": "Møtte opp på kontoret og ble gjenkjent"}
    firm_admin.post(f"/firm/users/{row['person_id']}/lost-phone", checked)
    tab, seen, other = new_tab(None, "/logg-inn"), phones.ids(nora.email), nora.another_mobile()
    tab.fill("email", nora.email)
    tab.fill("password", PASSWORD)
    assert tab.press(within="form:has([name=password])").path == "/logg-inn/mobil"
    assert "Hvorfor gjør vi dette?" in tab.text()

    tab.open(phones.link_to(nora.email, seen)).fill("mobile", other)
    with phones.code_to(other) as code:
        tab.press("Send kode").fill("code", code())
    assert tab.press(within="main form.code").path == "/saker"


def test_a_new_number_and_password(new_tab, nora, phones):
    tab, other = new_tab((nora.email, nora.mobile), f"{SECURITY}/mobil"), nora.another_mobile()
    tab.fill("mobile", "12")
    assert tab.press("Send kode").all(".summary")
    tab.fill("mobile", other)
    with phones.code_to(other) as code:
        tab.press("Send kode").fill("code", code())
    seen = phones.ids(nora.mobile)
    assert tab.press("Bytt nummer").url.endswith("gjort=mobil")
    assert "Mobilnummeret ditt er nytt" in tab.text()
    phones.next_to(nora.mobile, seen, holding="Mobilnummeret")
    assert "Dette må vente et døgn" in tab.open(f"{SECURITY}/app", status=409).text("h1")

    def change_password(current):
        tab.fill("current", current)
        tab.fill("password", NEW_PASSWORD)
        return tab.press("Bytt passord")

    tab.open(f"{SECURITY}/passord")
    assert "nåværende passordet er feil" in change_password("ikke-passordet").text(".summary")
    assert change_password(PASSWORD).url.endswith("gjort=passord")


def test_stale_login_goes_through_step_up_and_returns(new_tab, nora, phones):
    tab = new_tab((nora.email, nora.mobile), f"{SECURITY}/bekreft?til={SECURITY}/koder")
    with phones.code_to(nora.mobile) as code:
        tab.press("Send kode").fill("code", code())
    assert tab.press("Bekreft").path == f"{SECURITY}/koder"
    assert "Bekreftet på nytt" in tab.open(SECURITY).text()
    assert tab.press("Logg ut overalt").path == "/logg-inn"
