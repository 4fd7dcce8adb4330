"""The main job on a new site that has one member of staff and no telephone provider."""

from __future__ import annotations

import re
import time
from collections.abc import Callable

import pyotp

from gateway.platform.session.check import FRESH_SECONDS
from tests.journeys.conftest import NewFirm
from tests.journeys.test_main_job_api import (
    answer_items,
    approve,
    attach_and_submit,
    draft,
    read,
    send_deficiency_letter,
    the_letter,
)
from tests.journeys.visitor import PASSWORD, Visitor
from tests.support.waiting import until

Mails = Callable[[str], list[str]]


def mailed_token(mails: Mails, address: str, name: str) -> str:
    """Wait for a link with this query parameter, and return its value."""
    pattern = re.compile(rf"\?{name}=([\w-]+)")
    return until(lambda: pattern.search(" ".join(mails(address))), what=f"mail to {address}")[1]


def enrol_app(visitor: Visitor, mails: Mails, email: str) -> str:
    """Log in for the first time, and return the person's id."""
    assert visitor.post("/sessions", {"email": email, "password": PASSWORD})["next"] == "enrol_app"
    assert visitor.refused("GET", "/me")[0] == 401
    proof = {"proof": mailed_token(mails, email, "bevis")}
    code = pyotp.TOTP(visitor.post("/sessions/current/app", proof)["secret"]).now()
    return visitor.post("/sessions/current/app/confirm", {**proof, "code": code})["person_id"]


def register_firm(visitor: Visitor, mails: Mails) -> NewFirm:
    firm = NewFirm.made_up()
    details = {"name": "Nyrør AS", "municipality": "Vadsø", "phone": "+4755500099"}
    body = {
        "orgnr": firm.orgnr,
        "firm": {**details, "emails": {"post": firm.email}},
        "professions": ["rorlegger"],
        "admin": {"name": "Nils Nyrør", "email": firm.email, "password": PASSWORD},
    }
    path = f"/registrations/{visitor.post('/registrations', body)['registration_id']}/email"
    assert (
        visitor.post(path, {"token": mailed_token(mails, firm.email, "token")})["firm_status"]
        == "waiting"
    )
    return firm


def main_job(staff: Visitor, applicant: Visitor, mails: Mails, invitation: str) -> str:
    """Go from the administrator's invitation to a decision letter. Return the case's number."""
    path = f"/invitations/{invitation.rpartition('/')[2]}"
    email = staff.get(path)["email"]
    staff.post(path, {"name": "Kari Nordvik", "password": PASSWORD})
    person_id = enrol_app(staff, mails, email)
    roles = ["administrator", "caseworker", "approver", "firm_registrar"]
    staff.post(f"/operator/staff/{person_id}/roles", {"roles": roles})
    time.sleep(FRESH_SECONDS)  # until every gateway's cached session has the new roles
    staff.request_json(
        "PATCH", "/operator/rules", json={"decide_alone": ["RORM"], "open_now": True}
    )
    report = {
        "place": {"address": "Torget"},
        "description": "Lekkasje",
        "severity": 1,
        "reporter": {"phone": "+4790000077"},
    }
    assert applicant.refused("POST", "/emergencies", json=report) == (409, "NoDutyCentre")

    firm = register_firm(applicant, mails)
    approve(staff, firm)
    enrol_app(applicant, mails, firm.email)
    case_id = draft(applicant)
    number = attach_and_submit(applicant, case_id)["number"]
    answer_items(applicant, case_id, send_deficiency_letter(staff, case_id, number))
    staff.act(case_id, "accept_supplement")
    staff.act(case_id, "propose_decision", outcome="approved", text="Arbeidet kan gjennomføres.")
    assert staff.act(case_id, "decide")["status"] == "approved"
    letter = until(lambda: the_letter(applicant, case_id, "decision"), what="the decision letter")
    assert read(applicant, letter).startswith(b"%PDF-")
    until(lambda: any(number in each for each in mails(firm.email)), what="mail about the case")
    return number
