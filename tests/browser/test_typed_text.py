"""Typed text survives reloads, logins, colleagues' changes and lost connections."""

from __future__ import annotations

import re
from datetime import timedelta
from pathlib import Path

import pytest
from playwright.sync_api import Locator, expect

from deploy.local.description import Description
from services.chassis import clock
from tests.browser import notice
from tests.browser.conftest import NewWindow, Window
from tests.browser.interruptions import lose_answer
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor

FUTURE_DAY = (clock.today() + timedelta(days=400)).isoformat()
MESSAGE = "[name=message_text]"
WORDS = "Ledningen går under trappa, så vi må grave fra baksiden."
REASON = 'form[action$="/avslutt"] [name=reason]'


def begin_handling(caseworker: Visitor, firm: Visitor) -> str:
    """Submit and assign a case; return its id."""
    case_id = str(sent_in(firm, "RORM")["case_id"])
    caseworker.act(case_id, "assign")
    return case_id


@pytest.fixture
def case(testbed: Description) -> str:
    """Return the id of an assigned case."""
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as caseworker:
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        return begin_handling(caseworker, firm)


def write_reason(staff: Window, text: str = WORDS) -> Locator:
    """Type a reason in the open case's closing form, without submitting it."""
    staff.reveal(REASON)
    staff.page.fill(REASON, text)
    return staff.page.locator(REASON)


def write(window, words):
    window.reveal(MESSAGE)
    window.page.fill(MESSAGE, words)


def test_a_reload_keeps_what_staff_and_firm_write(new_client: NewWindow, case: str) -> None:
    staff, firm = new_client("operator"), new_client()
    staff.log_in(*STAFF["caseworker"])
    firm.log_in(*FIRM_ADMIN)
    for window in (staff, firm):
        window.open(f"/saker/{case}")
        write(window, WORDS)
        window.page.reload()
        expect(window.page.locator(MESSAGE)).to_have_value(WORDS)
        expect(window.page.locator(".typed")).to_contain_text("hentet fram igjen")
    firm.page.get_by_role("button", name="Forkast").click()
    expect(firm.page.locator(MESSAGE)).to_have_value("")
    staff.press("Send til foretaket")
    expect(staff.page.locator("#meldinger")).to_contain_text(WORDS)
    expect(staff.page.locator(MESSAGE)).to_have_value("")


def test_tabs_have_separate_text_and_a_new_tab_restores_a_closed_ones(
    new_client: NewWindow, case: str
) -> None:
    one = new_client("operator")
    one.log_in(*STAFF["caseworker"])
    other = Window(one.page.context.new_page(), one.url, one.testbed)
    for window, words in ((one, "Ring kunden."), (other, WORDS)):
        window.open(f"/saker/{case}")
        write(window, words)
    for window, words in ((one, "Ring kunden."), (other, WORDS)):
        window.page.reload()
        expect(window.page.locator(MESSAGE)).to_have_value(words)
    other.page.close()
    one.press("Send til foretaket")
    expect(one.page.locator("#meldinger")).to_contain_text("Ring kunden.")
    one.page.reload()
    expect(one.page.locator(MESSAGE)).to_have_value(WORDS)


def test_message_with_a_lost_response_is_sent_once_with_its_file(
    new_client: NewWindow, case: str, inputs: dict[str, Path]
) -> None:
    for portal, who, button in (
        ("contractor", FIRM_ADMIN, "Send beskjed"),
        ("operator", STAFF["caseworker"], "Send til foretaket"),
    ):
        window = new_client(portal)
        window.log_in_anew(*who)
        window.open(f"/saker/{case}")
        write(window, f"Se kartet, {portal}.")
        window.page.set_input_files("[name=message_files]", [inputs["situasjonsplan.pdf"]])
        expect(window.page.locator("[data-kept] .file")).to_have_count(1)
        window.page.reload()
        expect(window.page.locator("[data-kept] .file")).to_have_count(1)
        window.page.route("**/melding", lose_answer)
        with window.page.expect_event("requestfailed", lambda each: each.method == "POST"):
            window.page.get_by_role("button", name=button).click()
        window.page.unroute("**/melding")
        window.open(f"/saker/{case}")
        sent = window.page.locator("#meldinger li", has_text=f"Se kartet, {portal}.")
        expect(sent).to_have_count(1)
        expect(sent).to_contain_text("situasjonsplan.pdf")
        expect(window.page.locator(MESSAGE)).to_have_value("")


def test_staff_keep_the_files_of_a_message_that_was_refused(
    new_client: NewWindow, case: str, inputs: dict[str, Path]
) -> None:
    staff = new_client("operator")
    staff.log_in(*STAFF["caseworker"], at=f"/saker/{case}")
    staff.reveal(MESSAGE)
    staff.page.set_input_files("[name=message_files]", [inputs["situasjonsplan.pdf"]])
    expect(staff.page.locator("[data-kept] .file")).to_have_count(1)
    staff.press("Send til foretaket")
    expect(staff.page.locator(".summary")).to_contain_text("Dette må fylles ut.")
    write(staff, WORDS)
    staff.press("Send til foretaket")
    sent = staff.page.locator("#meldinger li", has_text=WORDS)
    expect(sent).to_contain_text("situasjonsplan.pdf")


def test_text_is_restored_after_the_session_ends(new_client: NewWindow, case: str) -> None:
    staff = new_client("operator")
    staff.log_in(*STAFF["caseworker"], at=f"/saker/{case}")
    write_reason(staff)
    staff.page.context.clear_cookies()
    staff.page.click('form[action$="/avslutt"] [type=submit]')
    expect(staff.page).to_have_url(re.compile("/logg-inn"))
    staff.log_in_here(*STAFF["caseworker"])
    expect(staff.page).to_have_url(f"{staff.url}/saker/{case}")
    expect(staff.page.locator(REASON)).to_have_value(WORDS)
    expect(staff.page.locator(REASON)).to_be_visible()


def test_colleagues_earlier_change_does_not_discard_typed_text(
    new_client: NewWindow, case: str, testbed: Description
) -> None:
    staff = new_client("operator")
    staff.log_in(*STAFF["caseworker"], at=f"/saker/{case}")
    write_reason(staff)
    with Visitor(testbed, "operator") as colleague:
        colleague.log_in(*STAFF["approver"])
        colleague.act(case, "close", reason="Ferdig")
    staff.page.click('form[action$="/avslutt"] [type=submit]')
    expect(staff.page.get_by_role("alert")).to_contain_text("Saken er avsluttet")
    for _ in range(2):
        expect(staff.page.locator("main .typed")).to_contain_text("det ble ikke sendt")
        expect(staff.page.locator("main .typed")).to_contain_text(WORDS)
        staff.page.reload()


def test_form_submitted_offline_is_sent_once_on_reconnect(new_client: NewWindow, case: str) -> None:
    firm = new_client(viewport={"width": 390, "height": 844})
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case}")
    firm.unfold("Beskjeder")
    write(firm, WORDS)
    firm.page.context.set_offline(True)
    firm.page.get_by_role("button", name="Send beskjed").click()
    expect(firm.page.locator("#offline")).to_be_in_viewport()
    expect(firm.page.locator("#offline")).to_contain_text("Det du skriver, er tatt vare på her.")
    expect(firm.page.locator(MESSAGE)).to_have_value(WORDS)
    firm.page.context.set_offline(False)
    expect(firm.page.locator("#meldinger")).to_contain_text(WORDS)
    expect(firm.page.locator("#meldinger li", has_text=WORDS)).to_have_count(1)
    expect(firm.page.locator(MESSAGE)).to_have_value("")


def test_form_step_submitted_offline_continues_on_reconnect(new_client: NewWindow) -> None:
    firm = new_client(viewport={"width": 390, "height": 844})
    firm.log_in(*FIRM_ADMIN)
    case_id = notice.begin(firm)
    firm.open(f"/saker/{case_id}/skjema/work")
    firm.page.context.set_offline(True)
    notice.fill_work(firm.page)
    firm.page.get_by_role("button", name="Lagre og gå videre").click()
    expect(firm.page.locator("#offline")).to_be_in_viewport()
    expect(firm.page.locator("[name=description]")).to_have_value(notice.WORK)
    firm.page.context.set_offline(False)
    firm.page.wait_for_url("**/skjema/parties")
    firm.open(f"/saker/{case_id}/skjema/work")
    expect(firm.page.locator("[name=description]")).to_have_value(notice.WORK)


def test_answer_to_a_letter_is_restored_with_its_date_and_files(
    new_client: NewWindow, testbed: Description, case: str, inputs: dict[str, Path]
) -> None:
    missing = [
        {"code": "correct_field", "text": "Når begynner dere?", "target": "planned_start"},
        {"code": "missing_document", "text": "Legg ved et kart."},
    ]
    with Visitor(testbed, "operator") as caseworker:
        caseworker.log_in(*STAFF["caseworker"])
        due_on = (clock.today() + timedelta(days=14)).isoformat()
        caseworker.act(case, "request_information", missing=missing, due_on=due_on)
    firm = new_client()
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case}")
    item = firm.page.locator("#mangler .item")
    item.nth(0).locator("[type=date]").fill(FUTURE_DAY)
    item.nth(1).locator("textarea").fill(WORDS)
    item.nth(1).locator("input[type=file]").set_input_files(inputs["situasjonsplan.pdf"])
    expect(item.nth(1).locator("[data-kept] .file")).to_have_count(1)
    firm.page.reload()
    expect(item.nth(0).locator("[type=date]")).to_have_value(FUTURE_DAY)
    expect(item.nth(1).locator("textarea")).to_have_value(WORDS)
    expect(item.nth(1).locator("[data-kept] .file")).to_have_count(1)
    expect(item.nth(1).locator("[data-kept] .file")).to_contain_text("situasjonsplan.pdf")
    firm.press("Send svar")
    expect(item.nth(1)).to_contain_text("situasjonsplan.pdf")
    expect(item.nth(1)).to_contain_text(WORDS)


def test_saved_text_is_private_and_cleared_on_logout(new_client: NewWindow, case: str) -> None:
    shared = new_client("operator")
    shared.log_in(*STAFF["caseworker"], at=f"/saker/{case}")
    write(shared, WORDS)
    shared.page.context.clear_cookies()
    shared.log_in(*STAFF["approver"], at=f"/saker/{case}")
    expect(shared.page.locator(MESSAGE)).to_have_value("")
    write(shared, "Godkjennerens egne ord")
    shared.log_out()
    assert "Godkjennerens" not in shared.page.evaluate("JSON.stringify(localStorage)")
    shared.log_in(*STAFF["caseworker"], at=f"/saker/{case}")
    expect(shared.page.locator(MESSAGE)).to_have_value(WORDS)


def test_rejected_order_is_restored_in_its_own_form(
    new_client: NewWindow, approved_case: str
) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{approved_case}/bestill?type=shut_off")
    firm.page.fill("[name=description]", WORDS)
    firm.press("Send bestillingen")
    expect(firm.page.get_by_role("alert")).to_be_visible()
    firm.open(f"/saker/{approved_case}/bestill?type=turn_on")
    expect(firm.page.locator("[name=description]")).to_have_value("")
    expect(firm.page.locator("main .typed")).to_have_count(0)
    firm.open(f"/saker/{approved_case}/bestill?type=shut_off")
    expect(firm.page.locator("[name=description]")).to_have_value(WORDS)


def test_rejected_form_leaves_a_url_that_can_be_reloaded(new_client: NewWindow, case: str) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    draft = notice.begin(firm)
    firm.open(f"/saker/{draft}/oppsummering")
    firm.press("Send inn")
    expect(firm.page.get_by_role("alert")).to_be_visible()
    expect(firm.page).to_have_url(f"{firm.url}/saker/{draft}/oppsummering")
    firm.open(f"/saker/{draft}/send-inn")
    expect(firm.page).to_have_url(re.compile(f"/saker/{draft}/skjema/"))
    for path in (f"/saker/{case}/melding", f"/saker/{case}/foretak/x/avslutt"):
        firm.open(path)
        expect(firm.page).to_have_url(f"{firm.url}/saker/{case}")


def test_tab_takes_over_live_updates_from_a_logged_out_tab(
    new_client: NewWindow, testbed: Description, case: str
) -> None:
    old = new_client()
    old.log_in(*FIRM_ADMIN, at=f"/saker/{case}")
    expect(old.page.locator("html")).to_have_attribute("data-live", "on")
    new = Window(old.page.context.new_page(), old.url, old.testbed)
    new.open(f"/saker/{case}")
    new.log_out()
    expect(old.page.locator("#signed-out")).to_contain_text("Du er logget ut")
    expect(old.page.locator("main")).to_be_hidden()
    new.log_in(*FIRM_ADMIN, at=f"/saker/{case}")
    expect(new.page.locator("html")).to_have_attribute("data-live", "on")
    with Visitor(testbed, "operator") as caseworker:
        caseworker.log_in(*STAFF["caseworker"])
        caseworker.post(f"/cases/{case}/messages", {"text": "Vi ringer i morgen."})
    expect(new.page.locator("#meldinger")).to_contain_text("Vi ringer i morgen.")


def test_choice_in_an_added_field_is_shown_as_unsent_when_the_field_is_gone(
    new_client: NewWindow, testbed: Description, case: str
) -> None:
    with Visitor(testbed, "operator") as caseworker:
        caseworker.log_in(*STAFF["caseworker"])
        caseworker.act(case, "request_information", missing=[{"code": "clarify", "text": "Hvem?"}])
    firm = new_client()
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case}")
    firm.page.fill("#mangler .item textarea", WORDS)
    firm.press("Endre noe annet")
    firm.page.select_option("[name=other_field]", "owner_kind")
    firm.press("Vis feltet")
    choice = firm.page.locator("#endre-annet [type=radio]:not([checked])").first
    label = choice.evaluate("input => input.labels[0].textContent")
    choice.check(force=True)
    firm.open("/saker")
    firm.open(f"/saker/{case}")

    expect(firm.page.locator(".typed", has_text="ble ikke sendt")).to_contain_text(label)
