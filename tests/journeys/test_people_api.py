"""User administration over HTTP: invitations, locking and recovery from a lost phone."""

from __future__ import annotations

from collections.abc import Callable
from urllib.parse import urlsplit

import pytest

from tests.journeys.conftest import OTHER_FIRM, STAFF, NewClient, NewFirm
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import approve, register
from tests.journeys.visitor import PASSWORD, Visitor
from tests.support.waiting import until

CHECKED = "Møtte opp på kontoret og ble gjenkjent"


@pytest.fixture
def firm() -> NewFirm:
    return NewFirm.made_up()


@pytest.fixture
def admin(
    new_client: NewClient, staff: Callable[[str], Visitor], phones: Phones, firm: NewFirm
) -> Visitor:
    """Register and approve a new firm, and return its logged-in administrator."""
    visitor = new_client()
    register(visitor, firm, phones)
    approve(staff("registrar"), firm)
    visitor.log_in(firm.email, firm.mobile)
    return visitor


def invite(admin: Visitor, phones: Phones, email: str, *roles: str) -> str:
    """Invite a user and return the token from the mail."""
    seen = phones.ids(email)
    row = admin.post("/firm/invitations", {"email": email, "roles": list(roles)})
    assert (row["state"], row["email"]) == ("open", email)
    return urlsplit(phones.link_to(email, seen)).path.rsplit("/", 1)[1]


def join(visitor: Visitor, phones: Phones, token: str, mobile: str) -> None:
    """Accept an invitation as a new user and verify the mobile number."""
    offered = visitor.get(f"/invitations/{token}")
    assert not offered["has_account"]
    body = {"name": "Tone Trykk", "mobile": mobile, "password": PASSWORD}
    with phones.code_to(mobile) as code:
        step = visitor.post(f"/invitations/{token}", body)
    assert step["hint"].endswith(mobile[-3:])
    joined = visitor.post(f"/invitations/{token}", {"code": code()})
    assert joined["portal"] == "contractor"


def test_user_is_invited_joins_is_locked_and_gets_a_new_phone(
    admin: Visitor, new_client: NewClient, phones: Phones, firm: NewFirm
) -> None:
    email, mobile = f"tone.{firm.orgnr}@nytt.example", f"+474{firm.mobile[4:]}"
    token = invite(admin, phones, email, "applicant")
    tone = new_client()
    join(tone, phones, token, mobile)
    assert tone.refused("GET", f"/invitations/{token}") == (422, "LinkExpired")
    signed_in = tone.log_in_anew(email, mobile)
    assert [each["roles"] for each in signed_in["firms"]] == [["applicant"]]
    assert tone.refused("GET", "/firm/users") == (403, "RoleMissing")

    users = admin.get("/firm/users", params={"q": "tone"})["items"]
    assert [(row["name"], row["state"]) for row in users] == [("Tone Trykk", "active")]
    home = f"/firm/users/{users[0]['person_id']}"
    admin.post(f"{home}/roles", {"roles": ["applicant", "reader"]})

    admin.post(f"{home}/lock")
    until(lambda: tone.request("GET", "/me").status_code == 401, what="the session to end")
    requested = {"email": email, "password": PASSWORD}
    assert tone.refused("POST", "/sessions", json=requested) == (403, "BlockedByFirm")
    admin.post(f"{home}/unlock")

    admin.post(f"{home}/lost-phone", {"checked": CHECKED})
    seen = phones.ids(email)
    assert tone.post("/sessions", requested)["next"] == "enrol_mobile"
    another = f"+479{firm.mobile[4:-1]}{(int(firm.mobile[-1]) + 5) % 10}"
    stolen = {"mobile": another, "proof": "x" * 43}
    assert tone.refused("POST", "/sessions/current/mobile", json=stolen) == (422, "LinkExpired")
    proof = phones.link_to(email, seen).rsplit("bevis=", 1)[1]
    with phones.code_to(another) as code:
        tone.request_json(
            "POST", "/sessions/current/mobile", json={"mobile": another, "proof": proof}
        )
    tone.post("/sessions/current/mobile/confirm", {"code": code()})
    assert tone.get("/me")["mobile_hint"].endswith(another[-3:])

    admin.request_json("DELETE", home)
    assert admin.refused("DELETE", home) == (404, "UserNotFound")
    assert admin.refused("POST", "/firm/leave") == (409, "LastAdministrator")


def test_existing_account_must_log_in_to_accept_an_invitation(
    admin: Visitor, new_client: NewClient, phones: Phones
) -> None:
    email, mobile = OTHER_FIRM
    token = invite(admin, phones, email, "reader")
    thief = new_client()
    assert thief.get(f"/invitations/{token}")["has_account"]
    body = {"name": "En Tyv", "mobile": "+4798765432", "password": "et annet langt passord"}
    refused = thief.refused("POST", f"/invitations/{token}", json=body)
    assert refused == (409, "AccountExists")
    assert admin.refused("POST", f"/invitations/{token}") == (403, "InvitationForAnother")

    owner = new_client()
    owner.log_in(email, mobile)
    joined = owner.post(f"/invitations/{token}")
    person = owner.request_json(
        "PUT",
        "/sessions/current/acting",
        json={"firm_id": joined["firm_id"], "utility": joined["utility"]},
    )
    assert person["firm_id"] == joined["firm_id"]
    owner.request_json("POST", "/firm/leave")


def test_bad_input_is_reported_and_identity_numbers_are_not_stored(admin: Visitor) -> None:
    answer = admin.request(
        "POST", "/firm/invitations", json={"email": "ikke en adresse", "roles": []}
    )
    assert {error["field"] for error in answer.json()["errors"]} == {"email", "roles"}
    me = admin.get("/me")["person_id"]
    fields = {"checked": "Viste førerkort med fnr 018190 00049"}
    answer = admin.request("POST", f"/firm/users/{me}/lost-phone", json=fields)
    [error] = answer.json()["errors"]
    assert (answer.status_code, error["code"]) == (422, "national_id")
    assert "fødselsnummer" in error["message"]
    assert "00049" not in answer.text


def test_the_utility_administers_users_and_staff(
    admin: Visitor, staff: Callable[[str], Visitor], phones: Phones, firm: NewFirm
) -> None:
    administrator = staff("administrator")
    [row] = administrator.get("/operator/users", params={"q": firm.email})["items"]
    assert row["firm_name"].endswith(f"{firm.orgnr} AS")
    place = {"firm_id": row["firm_id"]}
    administrator.post(f"/operator/users/{row['person_id']}/lock", place)
    until(lambda: admin.request("GET", "/me").status_code == 401, what="the session to end")
    assert administrator.post(f"/operator/users/{row['person_id']}/unlock", place)["state"] == (
        "active"
    )
    assert staff("caseworker").refused("GET", "/operator/users") == (403, "RoleMissing")
    assert admin.refused("GET", "/operator/users")[0] == 404

    listed = administrator.get("/operator/staff", params={"q": STAFF["caseworker"][0]})["items"]
    assert listed[0]["roles"] == ["caseworker"]
    email = f"ny.{firm.orgnr}@vann.example"
    seen = phones.ids(email)
    invited = administrator.post(
        "/operator/staff/invitations", {"email": email, "roles": ["editor"]}
    )
    assert "/invitasjon/" in phones.link_to(email, seen)
    withdrawn = administrator.post(f"/operator/invitations/{invited['invitation_id']}/withdraw")
    assert withdrawn["state"] == "withdrawn"
