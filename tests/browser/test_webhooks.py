"""Administrators connect their own systems: a webhook's pages, and a key for the utility."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from tests.browser.conftest import NewWindow
from tests.browser.fitting import beyond_the_edge
from tests.browser.maps import look
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.proofs.test_submissions import send_in
from tests.support.allowed_address import allowed_address
from tests.support.case_forms import complete
from tests.support.waiting import until
from tests.support.webhook_receiver import Receiver, receiving

PHONE = {"width": 390, "height": 800}


@pytest.fixture
def receiver() -> Iterator[Receiver]:
    with receiving(at=allowed_address()) as made:
        yield made


def test_firm_sets_up_a_webhook_and_receives_a_change(
    testbed: Description, new_client: NewWindow, receiver: Receiver
) -> None:
    window = new_client(viewport=PHONE)
    page = window.page
    window.log_in(*FIRM_ADMIN, at="/foretaket")
    page.get_by_role("link", name="Webhooks").click()
    page.get_by_label("Navn").fill("Ordresystem")
    page.get_by_label("Adresse").fill("https://localhost/ordre")
    window.press("Legg til")
    expect(page.get_by_role("alert")).to_contain_text("må kunne nås fra internett")
    page.get_by_label("Adresse").fill(f"{receiver.origin}/{'ordre' * 20}")
    window.press("Legg til")
    secret = page.get_by_label("Signeringsnøkkel", exact=True).input_value()
    page.get_by_role("link", name="Gå til webhooken").click()
    window.press("Send en test")
    until(lambda: receiver.received, what="the test message")
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        case_id = firm.post("/cases", {"type": "VMAL"})["case_id"]
        until(
            lambda: receiver.received[-1].payload["data"].get("case_id") == case_id,
            what="the change",
        )
        firm.request_json("DELETE", f"/cases/{case_id}/form")
    assert receiver.received[0].verify(secret)["type"] == "webhook.test"
    assert "case.created" in [each.verify(secret)["type"] for each in receiver.received]

    page.get_by_role("link", name="Oppdater loggen").click()
    expect(page.get_by_text("Mottakeren svarte HTTP 204").first).to_be_visible()
    assert secret not in page.content()
    assert beyond_the_edge(page) == 0
    look(page, "webhook-390")
    page.get_by_text("Bytt nøkkel eller slett").click()
    window.press("Slett webhooken")
    expect(page.get_by_role("status").first).to_contain_text("Webhooken er slettet")


def test_utility_key_reads_cases_and_is_named_in_the_audit_log(
    testbed: Description, new_client: NewWindow
) -> None:
    window = new_client("operator", viewport=PHONE)
    page = window.page
    window.log_in(*STAFF["administrator"], at="/api-nokler")
    page.get_by_label("Navn").fill("Ledningsregister")
    for scope in ("Lese saker", "Lese dokumenter", "Sette opp webhooks"):
        page.get_by_label(scope).check()
    window.press("Lag nøkkel")
    key = {"Authorization": f"Bearer {page.get_by_label('Nøkkelen', exact=True).input_value()}"}
    look(page, "utility-keys-390")
    kind = next(kind for kind in map(CaseType, read_types()) if kind.definition.code == "VMAL")
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as system:
        firm.log_in(*FIRM_ADMIN)
        cursor = system.get("/feed?limit=1", headers=key)["latest"]
        case_id, _ = send_in(firm, complete(kind))
        case = f"/cases/{case_id}"
        assert system.get("/cases", headers=key)["items"]
        for part in ("", "/timeline", "/submissions", "/map", "/checklist", "/orders"):
            system.get(case + part, headers=key)
        _until_listed(system, f"/feed?cursor={cursor}", key)
        system.get("/orders", headers=key)
        document = _until_listed(system, f"{case}/documents", key)[0]["document_id"]
        content = f"/documents/{document}/content"
        until(lambda: system.request("GET", content, headers=key).is_success, what="the PDF")
        assert system.refused("GET", f"{case}/messages", headers=key) == (403, "ScopeMissing")
        paused = {"name": "GIS", "url": "https://gis.example/", "paused": True}
        webhook_id = system.post("/webhooks", paused, headers=key)["webhook_id"]
        window.open("/sporing?service=documents")
        expect(page.get_by_role("link", name="Ledningsregister").first).to_be_visible()
        window.open(f"/webhooks/{webhook_id}")
        look(page, "utility-webhook-390")
        system.request_json("DELETE", f"/webhooks/{webhook_id}", headers=key)
        window.open("/api-nokler")
        page.get_by_role("button", name="Fjern Ledningsregister").first.click()
        until(
            lambda: system.request("GET", "/cases", headers=key).status_code == 401, what="its end"
        )


def _until_listed(system: Visitor, path: str, key: dict[str, str]) -> Any:
    def items() -> Any:
        answer = system.request("GET", path, headers=key)
        return answer.status_code == 200 and answer.json()["items"]

    return until(items, what=path)
