"""The firm's case page and documentation page on a phone."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.journeys.cases import PHOTO, decided, sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.test_work_api import ordered
from tests.journeys.visitor import Visitor
from tests.support.inputs import INPUTS
from tests.support.waiting import until

PHONE: Any = {"width": 390, "height": 844}
CACHED_TEXT = "caches.match(location.pathname, {ignoreVary: true}).then((page) => page?.text())"
Clients = tuple[Visitor, Visitor, Visitor]


@pytest.fixture
def clients(testbed: Description) -> Iterator[Clients]:
    with (
        Visitor(testbed) as firm,
        Visitor(testbed, "operator") as caseworker,
        Visitor(testbed, "operator") as approver,
    ):
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        approver.log_in(*STAFF["approver"])
        yield firm, caseworker, approver


def expect_on_first_screen(phone: Window, case_id: str, label: str) -> None:
    phone.open(f"/saker/{case_id}")
    button = phone.page.locator(":is(#status, #kontakt-oss) .ds-button").first
    expect(button).to_contain_text(label)
    expect(button).to_be_in_viewport(ratio=1)


def deliver(firm: Visitor, case_id: str, item: str, **body: Any) -> None:
    path = f"/cases/{case_id}/checklist/{item}"
    until(lambda: firm.request("POST", path, json=body).is_success, what=f"{item} delivered")


def test_main_action_is_on_the_first_screen_and_a_closed_case_is_short(
    new_client: NewWindow, clients: Clients
) -> None:
    firm, caseworker, approver = clients
    case = sent_in(firm, "SAN", own_reference="Ordre 4711")
    case_id, phone = case["case_id"], new_client(viewport=PHONE)
    page = phone.page
    phone.log_in(*FIRM_ADMIN)
    expect_on_first_screen(phone, case_id, "Ring oss")
    expect(page.get_by_role("heading", level=1)).to_have_text(case["place"])
    expect(page.locator("#hode")).to_contain_text(case["client"]["name"])
    expect(page.locator("#hode")).to_contain_text("Ordre 4711")

    caseworker.act(case_id, "assign")
    caseworker.post(f"/cases/{case_id}/messages", {"kind": "question", "text": "Hvor er kranen?"})
    expect_on_first_screen(phone, case_id, "Les og svar")
    firm.post(f"/cases/{case_id}/messages", {"kind": "answer", "text": "Ved porten."})
    missing = [{"code": "clarify", "text": "Hvor dypt ligger ledningen?"}]
    letter = caseworker.act(case_id, "request_information", missing=missing)["deficiencies"][0]
    expect_on_first_screen(phone, case_id, "Svar på punktene")
    ask_for_more_time(phone, caseworker, case_id)
    answers = [{"item_id": letter["items"][0]["item_id"], "text": "To meter."}]
    firm.act(case_id, "supplement", answers=answers)
    caseworker.act(case_id, "accept_supplement")
    decided(caseworker, approver, case_id, "approved")
    expect_on_first_screen(phone, case_id, "Bestill arbeid")
    expect(page.locator("#status [data-letter=decision]")).to_be_visible()
    expect(page.get_by_text("To meter.")).to_be_hidden()

    ordered(firm, case_id, "shut_off")
    firm.act(case_id, "report_start")
    expect_on_first_screen(phone, case_id, "Lever dokumentasjon")
    photos = [firm.upload(case_id, PHOTO, INPUTS[PHOTO](), "FOTO") for _ in range(4)]
    deliver(firm, case_id, "trench_photos", document_ids=photos)
    items = firm.act(case_id, "deliver_completion", orders="cancel")["checklist"]["items"]
    expect_on_first_screen(phone, case_id, "Lever dokumentasjon")
    for item in items:
        if item["required"] and item["status"] == "missing":
            deliver(firm, case_id, item["item"], text="Levert på papir.")
    expect_on_first_screen(phone, case_id, "Send dokumentasjonen til kontroll")
    firm.act(case_id, "deliver_final_documentation")
    caseworker.act(case_id, "approve_documentation")

    expect_on_first_screen(phone, case_id, "Ferdigbrev til kunden")
    expect(page.locator("#status [data-letter=completion]")).to_be_visible()
    expect(page.locator("#bilder img")).to_have_count(4)
    expect(page.locator("#bilder li").first).to_contain_text(items[0]["label"]["nb"])
    assert page.evaluate("document.documentElement.scrollHeight") <= 2600

    page.get_by_role("link", name="Skriv til oss").click()
    expect(page.locator("[name=message_text]")).to_be_focused()
    phone.press("Send beskjed")
    expect(page.locator("#f-message_text-wrong")).to_be_visible()
    phone.open(f"/saker/{case_id}?fra=epost#punkt-1")
    expect(page.get_by_text("To meter.")).to_be_in_viewport()


def ask_for_more_time(phone: Window, caseworker: Visitor, case_id: str) -> None:
    """Ask on the firm's page, and grant it over the API."""
    phone.press("Be om mer tid")
    latest = str(phone.page.get_attribute("[name=until]", "max"))
    phone.page.fill("[name=until]", latest)
    phone.page.fill("[name=reason]", "Landmåleren er syk.")
    phone.press("Send forespørselen")
    expect(phone.page.locator("#foresporsler")).to_contain_text("Venter på svar")
    [request] = caseworker.get(f"/cases/{case_id}")["requests"]
    caseworker.post(f"/operator/time-requests/{request['firm_request_id']}/answer", {"grant": True})
    expect(phone.page.locator("#foresporsler")).to_contain_text("Innvilget")


def is_rejected(firm: Visitor, path: str, document_id: str) -> bool:
    """Return whether cases knows of the rejection. The unknown id prevents a delivery."""
    answer = firm.request("POST", path, json={"document_ids": [document_id, "unknown"]})
    return "document_rejected" in answer.text


def test_documentation_page_names_a_refused_file_and_lists_a_delivered_photo_offline(
    new_client: NewWindow, clients: Clients, approved_case: str, inputs: dict[str, Path]
) -> None:
    firm, case_id = clients[0], approved_case
    case = firm.act(case_id, "deliver_completion")
    for item in case["checklist"]["items"]:
        if item["required"]:
            deliver(firm, case_id, item["item"], text="Levert på papir.")
    phone = new_client(viewport=PHONE, service_workers="allow")
    page, path = phone.page, f"/saker/{case_id}/dokumentasjon"
    phone.log_in(*FIRM_ADMIN)
    phone.open(path)
    expect(page.get_by_role("heading", level=1)).to_contain_text(case["place"])
    until(lambda: page.evaluate(CACHED_TEXT), what="the cached page")
    page.locator("[data-photos] input[type=file]").first.set_input_files(inputs[PHOTO])
    until(lambda: PHOTO in page.evaluate(CACHED_TEXT), what="the photo in the cached page")

    plan = page.locator("#del-as_built_plan")
    plan.locator("summary").click()
    broken: Any = {"name": "ødelagt.pdf", "mimeType": "application/pdf", "buffer": b"no PDF"}
    plan.locator("input[type=file]").set_input_files(broken)
    expect(plan.locator(".file[data-state=rejected]")).to_be_visible()
    document_id = plan.locator(".file input").input_value()
    requested = f"/cases/{case_id}/checklist/as_built_plan"
    until(lambda: is_rejected(firm, requested, document_id), what="the rejection in cases")
    plan.locator("form.stack > .actions [type=submit]").click()

    link = page.get_by_role("alert").get_by_role("link")
    expect(link).to_contain_text("Fjern ødelagt.pdf.")
    link.click()
    expect(plan.locator(".wrong")).to_be_in_viewport()
    expect(page.locator("#send-alt")).to_contain_text("er ikke levert")
    expect(page.get_by_role("button", name="Send dokumentasjonen til kontroll")).to_have_count(0)

    page.context.set_offline(True)
    phone.open(path)
    expect(page.locator("#del-trench_photos")).to_contain_text(PHOTO)


def test_reporting_completion_delivers_the_uploaded_files(
    new_client: NewWindow, clients: Clients, approved_case: str, inputs: dict[str, Path]
) -> None:
    firm, case_id = clients[0], approved_case
    phone = new_client(viewport=PHONE)
    page = phone.page
    phone.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}/dokumentasjon")
    for item in ("as_built_plan", "deviations"):
        box = page.locator(f"#del-{item}")
        box.locator("input[type=file]").set_input_files(inputs["situasjonsplan.pdf"])
        expect(box.locator(".file[data-state=accepted]")).to_be_attached()
    phone.press("Meld ferdig")
    expect(page.locator("#ferdig")).to_contain_text("leveres når dere melder ferdig")
    page.click("#ferdig [type=submit]")
    page.wait_for_url("**#status")

    items = firm.get(f"/cases/{case_id}/checklist")["items"]
    assert [x["item"] for x in items if x["document_ids"]] == ["as_built_plan", "deviations"]
