"""What a person holds is listed before a removal, and released with the right to it."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.absences import AddAbsence, ListAbsences
from services.cases.contract.operations.deficiencies import RequestInformation
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.parties import TakeContact
from services.cases.contract.operations.reading import GetCase
from services.chassis import clock
from services.chassis.seal import unseal
from services.identity.contract.operations import staff, users
from services.identity.contract.operations.api_keys import CreateApiKey, ListApiKeys
from services.identity.contract.operations.firm_profile import (
    GetFirmProfile,
    ProveAddress,
    UpdateFirm,
)
from services.identity.contract.operations.firms import ImportFirm, MergeFirm
from services.identity.contract.operations.invitations import InviteStaff, InviteUser
from services.identity.contract.operations.people import ImportPerson
from services.identity.contract.operations.privacy import EraseMe
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.seminars import CallOffSeminar, PublishSeminar
from services.notify.contract.operations.sign_ups import ListSignUps, SignUpForSeminar
from services.notify.contract.operations.taking import AcknowledgeIncident, TakeOverIncident
from services.notify.settings import seal_settings
from tests.storage.lives.losses import LOSSES, THERE
from tests.storage.lives.town import ORGNRS, UTILITY
from tests.storage.notify.incidents.test_incidents import report
from tests.storage.notify.seminars.builders import plan

WORKER, CLERK = "fitter@liv.example", "approver@liv.example"
CLERKS_ROLES = ["caseworker", "approver", "administrator"]
ITEM = [{"code": "other", "text": "Hvor dypt?"}]


def hire(town, email, utility=UTILITY, **rights):
    return town.call(None, ImportPerson(utility=utility, name="Ny Lie", email=email, **rights))


def at_second_utility(town, *administrators):
    details = {"name": "Ada Rør AS", "municipality": "Vestvik", "phone": "+4755500001"}
    details["emails"] = {"post": "vest@a.example"}
    firm = ImportFirm(utility=THERE, orgnr=ORGNRS["a"], firm=details, professions=["rorlegger"])
    town.call(None, firm)
    for email in administrators:
        hire(town, email, THERE, firm_orgnr=ORGNRS["a"], firm_roles=["firm_admin"])


@pytest.fixture
def held(life):
    """The worker and the clerk hold the case, an order, a sign-up, links and a stand-in's duty."""
    town = life.town
    hire(town, WORKER, firm_orgnr=ORGNRS["a"], firm_roles=["firm_admin"])
    hire(town, CLERK, staff_roles=CLERKS_ROLES)
    hire(town, "staff@liv.example", staff_roles=[*CLERKS_ROLES, "zone_operator", "editor"])
    for who in ("fitter", "approver", "staff"):
        town.refresh(who)
    life.approve()
    town.call("fitter", TakeContact(**life.on))
    life.order("fitter", "tapping", clock.today() + timedelta(days=15))
    town.call("staff", AssignCase(**life.on, person_id=town.people["approver"]))
    day = clock.today() + timedelta(days=35)
    life.seminar = town.call("staff", plan(day=day, answer_by=day - timedelta(days=4))).slug
    town.call("staff", PublishSeminar(slug=life.seminar))
    town.call("fitter", SignUpForSeminar(slug=life.seminar, slot=1, headcount=2))
    town.call("fitter", InviteUser(email="venn@liv.example", roles=["firm_admin"]))
    town.call("approver", InviteStaff(email="venn@liv.example", roles=["administrator"]))
    town.call("fitter", UpdateFirm(emails={"post": "privat@liv.example"}))
    away = {"starts_on": day, "ends_on": day, "stand_in_id": town.people["approver"]}
    town.call("staff", AddAbsence(person_id=town.people["staff"], **away))
    return life


def address_link(town):
    *_, sealed = (x.data["sealed_token"] for x in town.portal.events if "link_issued" in x.type)
    token = unseal(sealed, seal_settings().seal_private_key)
    return ProveAddress(firm_id=town.firm_ids["a"], utility=UTILITY, purpose="post", token=token)


def holders(life):
    case = life.town.call("staff", GetCase(**life.on))
    [sign_up] = life.town.call("staff", ListSignUps(slug=life.seminar)).items
    people = case.contact, case.orders[0].contact, case.caseworker
    return [*(each.name if each else "" for each in people), sign_up.contact]


@pytest.mark.parametrize("loss", LOSSES)
def test_every_loss_releases_what_the_person_held(held, loss):
    town = held.town
    assert holders(held) == ["Frida Lie", "Frida Lie", "Geir Lie", "Frida Lie"]
    loss(town, town.people["fitter"], town.people["approver"])
    still_open = "SELECT email FROM invitation WHERE withdrawn_at IS NULL"
    town.call("staff", CallOffSeminar(slug=held.seminar, reason="Avlyst nå"))

    assert {
        "holders": holders(held),
        "invitations": town.portal.sql("identity", still_open),
        "address links": town.portal.sql("identity", "SELECT email FROM address_change"),
        "absences": town.call("staff", ListAbsences()).items,
        "told of the seminar": ["Avlyst nå" in town.mail_to(x)[-1] for x in ["post@a.example"]],
    } == {
        "holders": [""] * 4,
        "invitations": [],
        "address links": [],
        "absences": [],
        "told of the seminar": [True],
    }


def test_a_successor_takes_over_and_is_told(held):
    town, people = held.town, held.town.people
    for who, request in (
        ("a", users.RemoveUser(person_id=people["fitter"], successor_id=people["b"])),
        ("a", users.RemoveUser(person_id=people["fitter"], successor_id=people["fitter"])),
        ("staff", staff.RemoveStaff(person_id=people["approver"], successor_id=people["a"])),
    ):
        assert town.refusal(who, request) == {"successor_id": "not_a_successor"}
    town.post(f"/brukere/{people['fitter']}/fjern", {"successor_id": people["a"]}, who="a")
    town.post(f"/ansatte/{people['approver']}/fjern", {"successor_id": people["staff"]})
    town.portal.deliver("identity")

    assert holders(held) == ["Ada Lie", "Ada Lie", "Siv Lie", "Ada Lie"]
    assert "Frida Lie er ikke lenger bruker" in town.mail_to("a@liv.example")[-1]
    assert "Geir Lie er ikke lenger bruker" in town.mail_to("staff@liv.example")[-1]


def test_the_removal_page_lists_everything_and_ends_what_is_ticked(held):
    town, path = held.town, f"/brukere/{held.town.people['fitter']}/fjern"
    at_second_utility(town, WORKER, "a@liv.example")
    key = town.call("fitter", CreateApiKey(name="Fridas nøkkel", scopes=["cases:read"]))
    page = town.shown(path, "a")
    for listed in (town.number, "B-2027-", "Fagdag på Kaien", "venn@", "privat@", "Fridas nøkkel"):
        assert listed in page
    assert "Vestvik" in page
    assert "Vestvik" not in town.shown(f"/brukere/{town.firm_ids['a']}{path[8:]}")
    ticked = re.findall(
        r'<input[^>]*name="(\w+)"[^>]*value="([^"]+)"[^>]*checked', town.get("a", path).text
    )
    assert dict(ticked) == {"revoke_api_key": key.key_id, "also_at": THERE}
    town.post(path, dict(ticked), who="a")

    assert [each.name for each in town.call("a", ListApiKeys()).items] == ["Ordre"]
    assert (town.people["fitter"],) not in town.portal.sql(
        "identity", "SELECT person_id FROM membership"
    )


def test_an_administrator_removes_nobody_where_they_are_none(life):
    town, worker = life.town, life.town.people["fitter"]
    at_second_utility(town, WORKER)
    assert "Du er ikke brukeradministrator der" in town.shown(f"/brukere/{worker}/fjern", "a")

    everywhere = users.RemoveUser(person_id=worker, firm_id=town.firm_ids["a"], also_at=[THERE])
    assert [town.refusal(who, everywhere) for who in ("a", "staff")] == ["RoleMissing"] * 2


def test_the_former_address_is_told_of_a_new_one(held):
    held.town.portal.call(address_link(held.town))

    assert "privat@liv.example" in held.town.mail_to("post@a.example")[-1].replace("\u200b", "")


def test_a_role_at_one_utility_gives_none_at_the_other(life):
    town = life.town
    hire(town, CLERK, THERE, staff_roles=["caseworker"])

    to_clerk = AssignCase(**life.on, person_id=town.people["approver"])
    assert town.refusal("staff", to_clerk) == "NoSuchCaseworker"


def test_a_merger_is_no_loss(life):
    town = life.town
    town.call(
        "staff",
        MergeFirm(firm_id=town.firm_ids["a"], into=town.firm_ids["b"]),
        roles=frozenset({"firm_registrar"}),
    )
    events = [x for x in town.portal.events if x.type == "person_changed.v1"]
    town.call("staff", RequestInformation(**life.on, missing=ITEM))

    assert events[-1].data["firms"][0]["merged"] == [town.firm_ids["a"]]
    assert town.call("staff", GetCase(**life.on)).contact.name == "Ada Lie"
    assert "Hvor dypt?" in town.mail_to("a@liv.example")[-1]


@pytest.mark.parametrize("locks", [["staff"], ["a", "staff"], ["staff", "a"]], ids=" then ".join)
def test_a_firm_cannot_lift_the_utilitys_lock(life, locks):
    town = life.town
    worker = {"person_id": town.people["fitter"], "firm_id": town.firm_ids["a"]}
    for who in locks:
        town.call(who, users.LockUser(**worker))
    for request in (users.UnlockUser(**worker), users.RemoveUser(**worker)):
        with pytest.raises(RemoteRefusal, match="LockedByUtility"):
            town.call("a", request)
    assert "Vannverket har sperret" in town.shown(f"/brukere/{worker['person_id']}", "a")

    town.call("staff", users.UnlockUser(**worker))
    town.call("a", users.LockUser(**worker))
    assert town.call("a", users.UnlockUser(**worker)).state == "active"


@pytest.mark.parametrize("loss", LOSSES)
def test_the_firms_address_does_not_follow_a_leaver(held, loss):
    town = held.town
    town.call("fitter", UpdateFirm(emails={"post": WORKER}))
    town.call(None, address_link(town))
    loss(town, town.people["fitter"], town.people["approver"])
    is_still_user = loss.__name__ in ("roles", "deactivated")
    address = town.call("a", GetFirmProfile()).emails.post
    assert address == (WORKER if is_still_user else "a@liv.example")
    assert is_still_user or "byttet ut" in " ".join(town.mail_to("a@liv.example"))


@pytest.mark.parametrize("loss", LOSSES)
def test_an_officers_incident_escalates_and_their_fallback_phone_is_dropped(life, loss):
    town, own, others = life.town, "+4790000071", ["+4790000072", "+4790000073"]
    hire(town, CLERK, staff_roles=[*CLERKS_ROLES, "duty_officer"])
    town.portal.sql("identity", f"UPDATE person SET mobile = '{own}' WHERE email = '{CLERK}'")  # noqa: S608 - ours
    hire(town, CLERK, staff_roles=["caseworker", "duty_officer"])
    hire(town, "staff@liv.example", staff_roles=[*CLERKS_ROLES, "duty_officer"])
    town.refresh("approver")
    town.refresh("staff")
    town.call(None, SetOnCall(utility=UTILITY, on_call={"phones": [own, *others]}))
    town.call(None, report(reference="A-222222", utility=UTILITY))
    town.call("approver", AcknowledgeIncident(reference="A-222222"))
    town.portal.sql("notify", "DELETE FROM delivery")

    loss(town, town.people["fitter"], town.people["approver"])
    life.others.wait(1 / 24 / 10, "escalate_incidents")
    asked = "SELECT recipient FROM delivery WHERE message = 'incident_handed_on' ORDER BY id"
    assert [phone for (phone,) in town.portal.sql("notify", asked)] == others
    assert "Ingen har hendelsen" in town.get("staff", "/hendelser/A-222222").text

    town.call("staff", TakeOverIncident(reference="A-222222"))
    life.others.wait(1 / 24, "escalate_incidents")
    assert len(town.portal.sql("notify", asked)) == len(others)


def test_erasure_does_not_lift_the_utilitys_lock(life):
    at_second_utility(life.town, WORKER, "a@liv.example")
    lock = "UPDATE membership SET locked_at = now(), locked_by_utility = true WHERE utility = '{}'"
    life.town.portal.sql("identity", lock.format(THERE))
    assert life.town.refusal("fitter", EraseMe()) == "LockedByUtility"
