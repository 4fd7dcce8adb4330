"""A second firm joins a case and takes it over; document access and live updates follow."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

import pytest

from tests.journeys.conftest import NewClient, NewFirm
from tests.journeys.live import Live
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import accepted, approve, attach_and_submit, draft, register
from tests.journeys.visitor import Visitor
from tests.support.inputs import INPUTS
from tests.support.waiting import until

Staff = Callable[[str], Visitor]
BOTH_SAID = [
    {"side": "former", "by": "Ada Rørvik", "how": "email"},
    {"side": "new", "by": "Eva Entreprenør", "how": "phone"},
]


@pytest.fixture
def other_firm(new_client: NewClient, staff: Staff, phones: Phones) -> Visitor:
    """Log in as the administrator of a newly registered plumbing firm."""
    firm = NewFirm.made_up()
    visitor = new_client()
    register(visitor, firm, phones)
    approve(staff("registrar"), firm)
    visitor.log_in(firm.email, firm.mobile)
    return visitor


def test_a_firm_joins_a_case_and_takes_it_over(
    firm_admin: Visitor, other_firm: Visitor, staff: Staff
) -> None:
    other = other_firm.get("/firm")
    case_id = draft(firm_admin)
    attach_and_submit(firm_admin, case_id)
    where = f"/cases/{case_id}"
    ask = {"orgnr": other["orgnr"], "role": "UTF", "right": "contribute"}
    until(
        lambda: firm_admin.request("POST", f"{where}/parties", json=ask).is_success,
        what="cases to have heard of the approved firm",
    )
    assert other_firm.refused("GET", where) == (404, "CaseNotFound")
    requested = other_firm.get("/case-invitations")["items"]
    (invitation,) = [each for each in requested if each["case_id"] == case_id]
    other_firm.post(f"/case-invitations/{invitation['party_id']}/accept")
    assert other_firm.get(where)["standing"] == "contribute"
    shared = other_firm.get("/cases", params={"shared": True})["items"]
    assert case_id in [row["case_id"] for row in shared]

    until(lambda: other_firm.request("GET", f"{where}/documents").is_success, what="the documents")
    photo = INPUTS["grøft med posisjon.jpg"]()
    theirs = until(
        lambda: other_firm.upload(case_id, "grøft.jpg", photo, "ANNET"), what="their own file"
    )
    assert firm_admin.refused("GET", f"/documents/{theirs}") == (404, "DocumentNotFound")
    other_firm.post(f"{where}/messages", {"text": "Grøften er klar", "document_ids": [theirs]})
    sent = partial(firm_admin.request, "GET", f"/documents/{theirs}")
    until(lambda: sent().is_success, what="the sent file")
    until(partial(accepted, firm_admin, theirs), what="the inspected file")
    refused = other_firm.refused("POST", f"{where}/actions/withdraw", json={})
    assert refused == (403, "NotYourPart")

    caseworker = staff("caseworker")
    caseworker.act(case_id, "assign")
    move = {"orgnr": other["orgnr"], "reason": "Ny utførende", "confirmations": BOTH_SAID[:1]}
    assert caseworker.refused("POST", f"{where}/transfer", json=move)[1] == "ConfirmationMissing"
    wrong_role = staff("editor").refused("POST", f"{where}/transfer", json=move)
    assert wrong_role[0] == 403
    with Live(firm_admin) as former, Live(other_firm) as new:
        caseworker.post(f"{where}/transfer", {**move, "confirmations": BOTH_SAID})
        until(lambda: other_firm.get(where)["standing"] == "applicant", what="the new firm's case")
        until(lambda: former.told_of(case_id), what="the last word to the former firm")
        add_and_hear = partial(add_file, other_firm, case_id, new)
        add_and_hear("først.jpg")  # flushes events in flight at the transfer
        received = former.told_of(case_id)
        later = add_and_hear("ny.jpg")
        assert former.told_of(case_id) == received

    assert firm_admin.get(where)["standing"] == "former"
    assert case_id in [row["case_id"] for row in firm_admin.get("/former-cases")["items"]]
    own = until(lambda: only_own(firm_admin, case_id), what="the former firm's own files")
    assert theirs not in own
    for foreign in (theirs, later):
        answer = firm_admin.request("GET", f"/documents/{foreign}/content")
        assert answer.status_code == 404
    assert firm_admin.request("GET", f"/documents/{own[0]}/content").status_code == 200
    case = other_firm.post(f"{where}/contact")
    assert case["contact"]["name"]


def add_file(visitor: Visitor, case_id: str, live: Live, name: str) -> str:
    """Upload a photo and wait until the user's event stream reports it."""
    known = live.told_of(case_id)
    added = visitor.upload(case_id, name, INPUTS["grøft med posisjon.jpg"](), "ANNET")
    until(partial(accepted, visitor, added), what="the new file")
    until(lambda: live.told_of(case_id) > known, what="live changes")
    return added


def only_own(visitor: Visitor, case_id: str) -> list[str]:
    """List the documents once the transfer has hidden the utility's; until then return none."""
    listed = visitor.get(f"/cases/{case_id}/documents")["items"]
    if any(document["direction"] != "incoming" for document in listed):
        return []
    return [document["document_id"] for document in listed]
