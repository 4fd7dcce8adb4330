"""Staff forms that are sent from a page which was loaded before the firm sent something."""

from __future__ import annotations

import html
import re

import pytest

from services.cases.contract.operations.decisions import ProposeDecision, TakeBackProposal
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.reading import GetCase


def assigned(life, code):
    return life.others.call(AssignCase(case_id=life.town.submit(code).case_id))


def firm_writes(life, case):
    life.others.call(SendMessage(case_id=case.case_id, kind="notice", text="Ny trasé"), "a")


def value_of(name, page):
    return re.search(rf'name="{name}"\s+value="([^"]*)"', page.text)[1]


@pytest.mark.parametrize(("code", "slug"), [("RORM", "foresla"), ("FORH", "uttalelse")])
def test_a_proposal_or_statement_is_refused_and_retains_its_text(life, code, slug):
    case = assigned(life, code)
    firm_writes(life, case)
    form = {"outcome": "approved", "text": "Min vurdering", "seen": case.updated_at.isoformat()}
    page = life.town.post(f"/saker/{case.case_id}/{slug}", form)
    assert (page.status_code, "Min vurdering</textarea>" in page.text) == (409, True)


def test_after_a_conflict_the_approver_must_choose_the_outcome_again(life):
    on = {"case_id": assigned(life, "RORM").case_id}
    case = life.others.call(ProposeDecision(**on, outcome="approved", text="I orden"))
    firm_writes(life, case)
    path, form = f"/saker/{case.case_id}/vedtak", {"text": "For grunt", "legal_basis": "§ 3"}
    outdated = {**form, "outcome": "refused", "seen": case.updated_at.isoformat()}
    page = life.town.post(path, outdated, who="approver")
    assert page.status_code == 409

    form["seen"] = value_of("seen", page)
    form["confirmed_objections"] = value_of("confirmed_objections", page)
    page = life.town.post(path, form, who="approver")
    assert life.others.call(GetCase(**on)).status == "awaiting_approval"
    assert "Velg utfallet av vedtaket." in page.text
    assert not re.search(r'name="outcome"\s+value="\w+"\s+checked', page.text)

    life.town.post(path, {**form, "outcome": "refused"}, who="approver")
    assert life.others.call(GetCase(**on)).status == "refused"


def test_an_error_in_another_form_leaves_the_proposed_outcome_chosen(life):
    on = {"case_id": assigned(life, "RORM").case_id}
    life.others.call(ProposeDecision(**on, outcome="approved", text="I orden"))
    page = life.town.post(f"/saker/{on['case_id']}/avvis-forslag", {"reason": ""}, who="approver")
    assert page.status_code == 422
    assert re.findall(r'name="outcome"\s+value="(\w+)"\s+checked', page.text) == ["approved"]


def decision_form(page):
    return re.search(r'<form[^>]*id="skjema-vedtak".*?</form>', page.text, re.DOTALL)[0]


def test_a_proposal_that_was_replaced_on_an_open_page_is_not_issued_by_one_press(life):
    on = {"case_id": assigned(life, "RORM").case_id}
    life.others.call(ProposeDecision(**on, outcome="approved", text="I orden"))
    page = life.town.get("approver", f"/saker/{on['case_id']}")
    for step in (
        TakeBackProposal(**on),
        ProposeDecision(**on, outcome="refused", text="For grunt"),
    ):
        life.others.call(step)
        live = re.search(r'id="direkte"[^>]*hx-get="([^"]*)"', page.text)[1]
        page = life.town.get("approver", html.unescape(live))

    seen = re.search(r'name="seen"\s+value="([^"]*)"', decision_form(page))[1]
    form = {"outcome": "refused", "text": "For grunt", "legal_basis": "§ 3", "seen": seen}
    assert life.town.post(f"/saker/{on['case_id']}/vedtak", form, who="approver").status_code == 409


def test_the_browser_may_not_restore_edits_in_the_collapsed_decision_form(life):
    on = {"case_id": assigned(life, "RORM").case_id}
    life.others.call(ProposeDecision(**on, outcome="approved", text="I orden"))
    form = decision_form(life.town.get("approver", f"/saker/{on['case_id']}"))
    assert 'autocomplete="off"' in form.partition(">")[0]


@pytest.mark.parametrize(
    ("edit", "status"),
    [({}, 303), ({"text": "Endret"}, 422), ({"outcome": "dismissed", "text": "Feil skjema"}, 422)],
)
def test_the_main_button_decides_only_as_proposed(life, edit, status):
    on = {"case_id": assigned(life, "RORM").case_id}
    proposal = {"outcome": "approved", "text": "I orden"}
    life.others.call(ProposeDecision(**on, **proposal))
    form = {**proposal, "legal_basis": "", **edit, "next_in": f"sak={on['case_id']}"}
    page = life.town.post(f"/saker/{on['case_id']}/vedtak", form, who="approver")
    assert page.status_code == status
    if edit:
        assert "Skjemaet er ikke likt forslaget." in page.text
        assert re.findall(r'name="outcome"\s+value="(\w+)"\s+checked', page.text) == [
            form["outcome"]
        ]


def test_the_preview_links_to_the_files_of_an_unread_message(life):
    case = assigned(life, "RORM")
    files = [life.town.upload("kart.pdf", case_id=case.case_id)]
    message = SendMessage(case_id=case.case_id, kind="notice", text="Se fil", document_ids=files)
    life.others.call(message, "a")
    preview = life.town.get("staff", f"/?se={case.case_id}").text
    assert f'<a href="/saker/{case.case_id}">Se 1 vedlegg i saken</a>' in preview
