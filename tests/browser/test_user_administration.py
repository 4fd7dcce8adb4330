"""User administration (Brukere) in the browser, partly without JavaScript."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import expect

from tests.browser.conftest import PASSWORD, NewWindow, Window
from tests.browser.test_people import ensure_whole
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.phones import Phones
from tests.support import seeded
from tests.support.waiting import until


def made_up() -> tuple[str, str]:
    """Return an unused email address and mobile number."""
    number = int(seeded.digits(7))
    return f"tone{number}@nytt.example", f"+474{number:07d}"


def test_a_user_is_invited_joins_without_scripts_and_is_locked(
    new_client: NewWindow, phones: Phones
) -> None:
    email, mobile = made_up()
    admin = new_client()
    admin.log_in(*FIRM_ADMIN, at="/brukere")
    admin.press("Inviter en bruker")
    admin.press("Send invitasjonen")
    expect(admin.page.locator(".summary")).to_contain_text("Noen av feltene må rettes")
    admin.page.fill("[name=email]", email)
    admin.page.check("[name=roles][value=applicant]")
    seen = phones.ids(email)
    admin.press("Send invitasjonen")
    expect(admin.page.locator("#invitasjoner ~ .list")).to_contain_text(email)

    tone = new_client(java_script_enabled=False, viewport={"width": 390, "height": 800})
    tone.page.goto(phones.link_to(email, seen))
    ensure_whole(tone.page, "nb")
    tone.page.fill("[name=name]", "Tone Trykk")
    tone.page.fill("[name=mobile]", mobile)
    tone.page.fill("[name=password]", PASSWORD)
    with phones.code_to(mobile) as code:
        tone.press("Gå videre")
    ensure_whole(tone.page, "nb")
    tone.page.fill("[name=code]", code())
    tone.press("Bekreft og bli bruker")
    expect(tone.page.locator("h1")).to_have_text("I dag")

    admin.open(f"/brukere?q={email}")
    admin.page.click("a.cover:has-text('Tone Trykk')")
    admin.page.wait_for_load_state()
    ensure_whole(admin.page, "nb")
    admin.press("Sperr brukeren")
    expect(admin.page.locator("main")).to_contain_text("Sperret")
    until(lambda: is_out(tone), what="the end of the session")
    admin.press("Åpne for brukeren")
    admin.page.fill("[name=checked]", "Viste førerkort, fnr 018190 00049")
    admin.press("Fjern den gamle mobilen")
    expect(admin.page.locator(".summary")).to_contain_text("fødselsnummer")
    admin.page.fill("[name=checked]", "Møtte opp på kontoret")
    admin.press("Fjern den gamle mobilen")
    expect(admin.page.locator("dl.facts")).to_contain_text("Ikke registrert")


def is_out(person: Window) -> bool:
    """Return whether the user is logged out; the gateway caches sessions for three seconds."""
    person.open("/saker")
    return "/logg-inn" in person.page.url


def test_utility_sees_users_staff_and_audit_log_and_previews_an_import(
    new_client: NewWindow, tmp_path: Path
) -> None:
    staff = new_client("operator", viewport={"width": 390, "height": 800})
    staff.log_in(*STAFF["administrator"])
    for path in ("/brukere", "/ansatte", "/sporing", "/brukere/import", "/min-side/personvern"):
        staff.open(path)
        ensure_whole(staff.page, "nb")
    staff.open("/sporing?stream=tries")
    expect(staff.page.locator("main table")).to_contain_text("Sporingen lest")
    staff.open("/sporing?since=i+går")
    expect(staff.page.locator(".summary")).to_contain_text("gyldig")

    email, _ = made_up()
    file = tmp_path / "brukere.csv"
    file.write_bytes(f"e-post;navn;orgnr;roller\n{email};Ås;000;leser".encode("cp1252"))
    staff.open("/brukere/import")
    staff.page.set_input_files("[name=file]", file)
    staff.press("Prøv uten å lagre")
    expect(staff.page.locator("tbody")).to_contain_text("Skriv et gyldig organisasjonsnummer")
    assert staff.page.locator("button[value=run]").count() == 0
