"""Who is deactivated for inactivity, and how they return. See docs/behaviour/accounts.md."""

from __future__ import annotations

from datetime import timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.chassis import clock
from services.identity.contract.operations.invitations import InviteUser
from services.identity.contract.operations.login import BeginLogin
from services.identity.contract.operations.passwords import AskPasswordReset
from services.identity.contract.operations.users import RemoveUser
from services.notify.contract.operations.roster import SetRotation
from tests.journeys.visitor import PASSWORD
from tests.storage.lives.test_holdings import WORKER, hire
from tests.storage.lives.town import ORGNRS, UTILITY
from tests.support.attentive import SURE

LOGIN = {"utility": UTILITY, "portal": "contractor", "email": WORKER}


def rest(town):
    """Let every account go unused until it has been warned and is due; return the inactive."""
    long_ago = (clock.now() - timedelta(days=7000)).isoformat()
    for change in (
        "UPDATE person SET seen_at = '{}'",
        "UPDATE person SET warned_at = '{}' WHERE warned_at IS NOT NULL",
    ):
        town.portal.sql("identity", change.format(long_ago))
        town.portal.sweep("deactivate_inactive")
    found = town.portal.sql("identity", "SELECT email FROM person WHERE NOT active")
    return {email.partition("@")[0] for (email,) in found}


def test_the_last_administrator_and_people_with_shifts_stay_active(life):
    town = life.town
    officers = [
        hire(town, f"{name}@liv.example", mobile=mobile, staff_roles=["duty_officer"]).person_id
        for name, mobile in (("rostered", "+4790000301"), ("idle", "+4790000302"))
    ]
    hire(town, "second@liv.example", firm_orgnr=ORGNRS["b"], firm_roles=["firm_admin"])
    next_year = {"begins_on": clock.today() + timedelta(days=300), "hand_over": "08:00", "days": 7}
    town.call("staff", SetRotation(line="first", people=officers[:1], confirmed=SURE, **next_year))

    inactive = rest(town)
    assert inactive - {"b", "second"} == {"fitter", "approver", "idle"}
    assert len(inactive & {"b", "second"}) == 1, "one of a firm's two administrators remains"
    assert [x for x in town.mail_to("rostered@liv.example") if "Turnusen er endret" not in x] == []


def test_a_deactivated_user_is_told_so_and_how_to_return(life):
    town = life.town
    rest(town)
    assert "om å åpne den" in town.mail_to(WORKER)[-1].partition("er sperret fordi")[2]

    for password, code in ((PASSWORD, "AccountDeactivated"), ("feil-passord-1", "WrongLogin")):
        with pytest.raises(RemoteRefusal, match=code):
            town.portal.call(BeginLogin(**LOGIN, password=password))
    town.portal.call(AskPasswordReset(**LOGIN))
    town.portal.sweep("send_reset_links")
    assert town.portal.events[-1].data["purpose"] == "password_reset"


def test_a_removed_user_is_not_asked_to_log_in_and_can_be_invited_again(life):
    town = life.town
    town.call("a", RemoveUser(person_id=town.people["fitter"]))
    before = town.mail_to(WORKER)
    assert "fitter" in rest(town)
    assert town.mail_to(WORKER) == before

    town.call("b", InviteUser(email=WORKER, roles=["applicant"]))
    assert town.portal.call(BeginLogin(**LOGIN, password=PASSWORD)).next == "factor"
