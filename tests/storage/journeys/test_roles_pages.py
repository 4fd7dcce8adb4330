"""Each role gets its own notifications and start page, and only the actions it may use."""

from __future__ import annotations

from tests.journeys.accounts import new_account
from tests.journeys.cases import sent_in
from tests.journeys.conftest import STAFF

SIRI, GEIR = STAFF["caseworker"][0], STAFF["approver"][0]
PROPOSAL = {"outcome": "approved", "conditions": [], "text": "Arbeidet er i orden."}


def proposed(firm, caseworker):
    """Return the id of a case in which the caseworker has proposed a decision."""
    case_id = sent_in(firm, "RORM")["case_id"]
    caseworker.act(case_id, "assign")
    caseworker.act(case_id, "propose_decision", **PROPOSAL)
    return case_id


def test_colleagues_are_notified_of_each_others_actions(new_tab, firm_admin, staff, phones):
    case_id = proposed(firm_admin, staff("caseworker"))
    assert "venter på godkjenning" in str(phones.next_to(GEIR, set(), holding=case_id))
    geir, case = new_tab("approver", "/start"), f"/saker/{case_id}"
    assert "Saker som venter på deg" in geir.text(f"section:has(a[href='{case}'])")
    assert "Forslaget venter på deg" in geir.open(case).text("#status")
    geir.fill("reason", "Mangler hjemmel.", "form[action$='/avvis-forslag']")
    geir.press(within="form[action$='/avvis-forslag']")
    phones.next_to(SIRI, set(), holding="Mangler hjemmel.")

    siri = new_tab("caseworker", case)
    assert "Geir Godkjenner sendte forslaget tilbake" in siri.text("#status")
    assert "Mangler hjemmel." in siri.text("#status")
    assert siri.value("text", "form[action$='/foresla']") == "Arbeidet er i orden."
    assert not siri.all("details:not([open]) form[action$='/foresla']")

    assert "Overta saken fra Siri" in geir.open(case).text("summary:-soup-contains('Overta')")
    assert "Siri Saksbehandler" in geir.text("#fakta")
    assert "Geir Godkjenner" in geir.press("Ja, overta saken").text("#fakta")
    phones.next_to(SIRI, set(), holding="Geir Godkjenner har overtatt saken.")


def test_open_question_is_visible_and_a_decision_must_confirm_it(new_tab, firm_admin, staff):
    case_id = proposed(firm_admin, staff("caseworker"))
    question = {"kind": "question", "text": "Kan vi begynne på fredag?"}
    firm_admin.post(f"/cases/{case_id}/messages", question)
    tab, decision = new_tab("approver", "/"), "form[action$='/vedtak']"
    assert "Ubesvart spørsmål" in tab.text(f"#ko tr:has(a[href='/saker/{case_id}'])")
    status = tab.open(f"/saker/{case_id}").text("#status")
    assert "Forslaget venter på deg" in status
    assert "Foretaket har stilt et spørsmål" in status
    tab.check("", "#innvendinger")
    tab.press("Fatt vedtak").check("Ja, fortsett likevel", decision)
    assert "Saken er godkjent" in tab.press("Fatt vedtak", decision).text("#status")
    assert "Saken er ferdig behandlet" in tab.press("Trenger ikke svar").text("#status")


def test_field_worker_is_shown_whom_to_ask(new_tab, testbed):
    account = new_account(testbed, role="field_worker")
    for path in ("/saker", "/katalog/RORM"):
        tab = new_tab((account.email, account.mobile), path)
        assert "Be brukeradministratoren" in tab.text()
        assert not tab.all('main [action="/saker/ny"], main [href="/saker/ny"]')


def test_editor_unpublishes_a_news_article(new_tab, staff):
    words, api = {"nb": "Spyling av nettet"}, staff("editor")
    slug = api.post("/operator/news", {"title": words, "lead": words, "body": words})["slug"]
    api.post(f"/operator/news/{slug}/publish")
    address = f"/nyheter/{slug}"
    editor, public = new_tab("editor", address), new_tab(None, address)
    assert public.text("h1") == words["nb"]
    editor.press("Ja, ta den ned")
    assert "Vi finner ikke" in public.open(address, status=404).text()

    editor.open(address).fill("lead.nb", "Skrevet like før")
    editor.press("Publiser …").press("Publiser")
    assert "Skrevet like før" in public.open(address).text()
    editor.open("/kontaktpunkter/emergency", status=403)


def test_the_overdue_list_and_the_counts_can_be_read(new_tab):
    leader = new_tab("approver", "/ubesvarte")
    assert leader.text("h1") == "Ubesvarte mangelbrev"
    assert "Vi ba om mer i" in leader.open("/statistikk").text()
    assert leader.open("/statistikk?since=2026-02-31&until=x", status=422).all("[role=alert]")
