"""Each role gets its own notifications and start page, and only the actions it may use."""

from __future__ import annotations

import re
from typing import Any

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.journeys.accounts import new_account
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support import seeded

SIRI, GEIR = STAFF["caseworker"][0], STAFF["approver"][0]
PROPOSAL = {"outcome": "approved", "conditions": [], "text": "Arbeidet er i orden."}


def proposed(testbed: Description) -> str:
    """Return the id of a case in which the caseworker has proposed a decision."""
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as siri:
        firm.log_in(*FIRM_ADMIN)
        siri.log_in(*STAFF["caseworker"])
        case_id: str = sent_in(firm, "RORM")["case_id"]
        siri.act(case_id, "assign")
        siri.act(case_id, "propose_decision", **PROPOSAL)
    return case_id


def send(window: Window, address: str, **fields: str) -> None:
    """Fill in a form of the case page that is open, and send it."""
    form = window.page.locator(f'form[action$="/{address}"]')
    for name, value in fields.items():
        form.locator(f"[name={name}]").fill(value)
    form.locator("[type=submit]").first.click()
    window.page.wait_for_load_state()


def status_of(window: Window, address: str) -> int:
    """Navigate to the URL and return its HTTP status."""
    answer = window.page.goto(address)
    assert answer is not None
    return answer.status


def test_colleagues_are_notified_of_each_others_actions(
    testbed: Description, new_client: NewWindow, phones: Phones
) -> None:
    seen = phones.ids(GEIR)
    case_id = proposed(testbed)
    assert "venter på godkjenning" in str(phones.next_to(GEIR, seen, holding=case_id))
    geir, siri = (
        new_client("operator"),
        new_client("operator", viewport={"width": 390, "height": 844}),
    )
    geir.log_in(*STAFF["approver"])
    expect(geir.page.locator("#faner [aria-current]")).to_contain_text("Til godkjenning")
    geir.open(f"/saker/{case_id}")
    expect(geir.page.locator("#status")).to_contain_text("Forslaget venter på deg")
    seen = phones.ids(SIRI)
    geir.press("Send forslaget tilbake")
    send(geir, "avvis-forslag", reason="Mangler hjemmel.")
    phones.next_to(SIRI, seen, holding="Mangler hjemmel.")

    siri.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    status = siri.page.locator("#status")
    expect(status).to_contain_text("Geir Godkjenner sendte forslaget tilbake")
    expect(status).to_contain_text("Mangler hjemmel.")
    text = siri.page.locator('form[action$="/foresla"] [name=text]')
    expect(text).to_be_visible()
    expect(text).to_have_value("Arbeidet er i orden.")

    geir.open(f"/saker/{case_id}")
    seen = phones.ids(SIRI)
    geir.press("Overta saken fra Siri")
    expect(geir.page.locator("#fakta")).to_contain_text("Siri Saksbehandler")
    geir.press("Ja, overta saken")
    expect(geir.page.locator("#fakta")).to_contain_text("Geir Godkjenner")
    phones.next_to(SIRI, seen, holding="Geir Godkjenner har overtatt saken.")


def test_open_question_is_visible_and_a_decision_must_confirm_it(
    testbed: Description, new_client: NewWindow
) -> None:
    case_id = proposed(testbed)
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        requested: dict[str, Any] = {"kind": "question", "text": "Kan vi begynne på fredag?"}
        firm.post(f"/cases/{case_id}/messages", requested)
    window = new_client("operator")
    window.log_in(*STAFF["approver"])
    row = window.page.locator("#ko tr", has=window.page.locator(f'a[href="/saker/{case_id}"]'))
    expect(row).to_contain_text("Ubesvart spørsmål")
    window.open(f"/saker/{case_id}")
    expect(window.page.locator("#status")).to_contain_text("Forslaget venter på deg")
    expect(window.page.locator("#status")).to_contain_text("Foretaket har stilt et spørsmål")
    window.page.check("#innvendinger input")
    window.press("Fatt vedtak")
    window.page.locator('form[action$="/vedtak"]').get_by_label("Gå videre uten å svare").check()
    send(window, "vedtak")
    expect(window.page.locator("#status")).to_contain_text("Saken er godkjent")
    window.press("Trenger ikke svar")
    expect(window.page.locator("#status")).to_contain_text("Saken er ferdig behandlet")


def test_staff_header_is_one_slim_line_with_counts(new_client: NewWindow) -> None:
    window = new_client("operator", viewport={"width": 1280, "height": 900})
    window.log_in(*STAFF["administrator"])
    page = window.page
    expect(page.locator("[data-menu-count=incidents]")).to_have_text(re.compile(r"\d\+? venter"))
    heights = "all => all.reduce((sum, each) => sum + each.offsetHeight, 0)"
    assert page.locator("header.top").evaluate_all(heights) <= 48
    assert page.locator("header.top, .watch").evaluate_all(heights) <= 90


def test_field_worker_is_shown_whom_to_ask(new_client: NewWindow, testbed: Description) -> None:
    account = new_account(testbed, role="field_worker")
    window = new_client(viewport={"width": 390, "height": 844})
    window.log_in(account.email, account.mobile)
    for path in ("/saker", "/katalog/RORM"):
        window.open(path)
        expect(window.page.locator("main")).to_contain_text("Be brukeradministratoren")
        expect(
            window.page.locator('main [action="/saker/ny"], main [href="/saker/ny"]')
        ).to_have_count(0)


def published(testbed: Description, title: str) -> str:
    """Publish a news article for this test and return its path."""
    words = {"nb": title}
    with Visitor(testbed, "operator") as editor:
        editor.log_in(*STAFF["editor"])
        post = {"title": words, "lead": words, "body": words}
        slug: str = editor.post("/operator/news", post)["slug"]
        editor.post(f"/operator/news/{slug}/publish")
    return f"/nyheter/{slug}"


def test_editor_unpublishes_a_news_article(new_client: NewWindow, testbed: Description) -> None:
    title = f"Spyling av nettet {seeded.word(6)}"
    address = published(testbed, title)
    editor, public = new_client("operator"), new_client()
    editor.log_in(*STAFF["editor"])
    assert status_of(editor, f"{editor.url}/kontaktpunkter/emergency") == 403
    editor.open(address)
    public.open(address)
    expect(public.page.locator("h1")).to_have_text(title)
    editor.press("Ta ned nyheten")
    editor.press("Ja, ta den ned")
    public.open(address)
    expect(public.page.locator("main")).to_contain_text("Vi finner ikke")
    editor.open(address)
    lead = f"Skrevet like før {seeded.word(6)}"
    editor.page.fill("[name='lead.nb']", lead)
    editor.press("Publiser …")
    editor.press("Publiser")
    public.open(address)
    expect(public.page.locator("main")).to_contain_text(lead)
