"""Firm profile: address verification, annual confirmation and bounced addresses."""

from __future__ import annotations

from datetime import datetime, timedelta
from urllib.parse import parse_qs, urlsplit

import pytest

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, InvalidRequest, RoleMissing
from services.chassis.seal import unseal
from services.identity.accounts.reactions import on_address_bounced
from services.identity.accounts.sweeps import erase_due
from services.identity.contract.errors import (
    FirmKnown,
    FirmNotFound,
    LinkExpired,
    TooManySends,
    UnknownUtility,
)
from services.identity.contract.operations.firm_profile import (
    AskUtility,
    ConfirmFirm,
    GetFirmProfile,
    ListFirmStandings,
    ProveAddress,
    UpdateFirm,
)
from services.identity.contract.operations.firms import GetFirm, ListFirms, RejectFirm
from services.identity.contract.operations.sessions import ActFor
from services.identity.contract.types.firm_profile import NewEmails
from services.identity.firms.sweeps import remind_firms
from services.notify.contract.events.contacts import AddressBounced
from tests.storage.identity.driver import BERGEN, NORA, OTHER_ORGNR, SYSTEM, TRAINING, Driver

YEAR = 366 * 24 * 3600
NEW = "ny@muffe.example"


@pytest.fixture
def firm_id(driver: Driver) -> str:
    found = driver.firm()
    driver.person()
    return found


@pytest.fixture
def nora(driver: Driver, firm_id: str) -> Actor:
    """The firm's administrator."""
    assert firm_id
    return driver.actor(driver.log_in())


def followed(driver: Driver, email: str) -> ProveAddress | ConfirmFirm:
    """Return the request made by following the latest link sent to an address."""
    sent = [link for link in driver.published("firm_link_issued") if link["email"] == email][-1]
    token = unseal(sent["sealed_token"], driver.seal_key)
    requested = {k: v[0] for k, v in parse_qs(urlsplit(sent["path"]).query).items()}
    where = {"firm_id": requested["foretak"], "utility": requested["verk"], "token": token}
    if sent["purpose"] == "confirmation":
        return ConfirmFirm(**where)
    return ProveAddress.model_validate({**where, "purpose": requested["formal"]})


def test_changes_are_published_and_a_new_address_needs_verification(
    driver: Driver, firm_id: str, nora: Actor
) -> None:
    change = UpdateFirm(
        municipality="Askøy",
        phone="55 56 78 16",
        language="nn",
        emails=NewEmails(post=NEW, contact="k@muffe.example"),
    )
    profile = driver.request(change, nora)
    assert (profile.municipality, profile.phone) == ("Askøy", "+4755567816")
    assert profile.emails.post == "post@muffe.example", "the old one until the new is proven"
    assert [(c.purpose, c.email) for c in profile.under_way] == [
        ("contact", "k@muffe.example"),
        ("post", NEW),
    ]
    [reported] = driver.published("firm_changed")
    assert reported["language"] == "nn"
    assert reported["emails"]["post"] == "post@muffe.example"

    link = followed(driver, NEW)
    assert driver.request(link).firm == "Muffe og Kran AS"
    assert driver.published("firm_changed")[-1]["emails"]["post"] == NEW
    assert isinstance(driver.refused(link), LinkExpired), "it works once"
    now = driver.request(GetFirmProfile(), nora)
    assert (now.emails.post, [c.purpose for c in now.under_way]) == (NEW, ["contact"])
    assert driver.request(GetFirm(firm_id=firm_id), driver.registrar()).emails.post == NEW


def test_optional_address_can_be_removed_but_the_main_one_cannot(
    driver: Driver, nora: Actor
) -> None:
    driver.request(UpdateFirm(emails=NewEmails(invoice="f@muffe.example")), nora)
    driver.request(followed(driver, "f@muffe.example"))
    assert driver.request(GetFirmProfile(), nora).emails.invoice == "f@muffe.example"
    gone = driver.request(UpdateFirm(emails=NewEmails(invoice=None, post=None)), nora)
    assert (gone.emails.invoice, gone.emails.post) == (None, "post@muffe.example")


def test_link_is_bound_to_one_address_and_firm_and_expires(driver: Driver, nora: Actor) -> None:
    driver.request(UpdateFirm(emails=NewEmails(post=NEW)), nora)
    right = followed(driver, NEW)
    assert isinstance(right, ProveAddress)
    for wrong in (
        right.model_copy(update={"token": "x"}),
        right.model_copy(update={"purpose": "invoice"}),
    ):
        assert isinstance(driver.refused(wrong), LinkExpired)
    elsewhere = right.model_copy(update={"utility": TRAINING})
    assert isinstance(driver.refused(elsewhere), FirmNotFound)
    driver.later(61)
    driver.request(UpdateFirm(emails=NewEmails(post="andre@muffe.example")), nora)
    assert isinstance(driver.refused(right), LinkExpired), "the newest request counts"
    driver.later(8 * 24 * 3600)
    assert isinstance(driver.refused(followed(driver, "andre@muffe.example")), LinkExpired)
    with begin(SYSTEM) as work:
        erase_due(work)
    assert driver.count("address_change") == 0


def test_only_the_administrator_updates_a_firm_and_values_are_validated(
    driver: Driver, nora: Actor
) -> None:
    reader = nora.model_copy(update={"roles": frozenset({"reader"})})
    assert driver.request(GetFirmProfile(), reader).people == []
    assert isinstance(driver.refused(UpdateFirm(name="Tatt AS"), reader), RoleMissing)
    assert isinstance(driver.refused(UpdateFirm(professions=["trollmann"]), nora), InvalidRequest)
    nobody = nora.model_copy(update={"firm_id": ""})
    assert isinstance(driver.refused(GetFirmProfile(), nobody), FirmNotFound)
    assert driver.published("firm_changed") == []


def test_verification_links_are_rate_limited(driver: Driver, nora: Actor) -> None:
    for _ in range(3):
        driver.request(UpdateFirm(emails=NewEmails(post=NEW)), nora)
    stopped = driver.refused(UpdateFirm(name="Muffe Sør AS", emails=NewEmails(post=NEW)), nora)
    assert isinstance(stopped, TooManySends)
    assert driver.request(GetFirmProfile(), nora).name == "Muffe og Kran AS", (
        "nothing was half kept"
    )


def test_annual_confirmation_takes_one_click(driver: Driver, firm_id: str, nora: Actor) -> None:
    driver.firm(OTHER_ORGNR, status="waiting")
    with begin(SYSTEM) as work:
        assert remind_firms(work) == 0
    driver.later(YEAR)
    with begin(SYSTEM) as work:
        assert remind_firms(work) == 1
    with begin(SYSTEM) as work:
        assert remind_firms(work) == 0, "once a month"
    link = followed(driver, "post@muffe.example")
    assert driver.request(link).utility == BERGEN
    assert isinstance(driver.refused(link), LinkExpired)
    assert driver.recorded("firm_confirmed") == [{"firm_id": firm_id}]
    driver.later(31 * 24 * 3600)
    with begin(SYSTEM) as work:
        assert remind_firms(work) == 0, "good for a year"
    before = driver.request(GetFirmProfile(), nora).confirmed_at
    driver.request(UpdateFirm(), nora)
    after = driver.request(GetFirmProfile(), nora).confirmed_at
    assert before is not None
    assert after is not None
    assert after > before, "looking through it inside is a confirmation too"
    assert driver.published("firm_changed") == [], "and changes nothing"
    driver.request(UpdateFirm(municipality="Bergen"), nora)
    assert driver.published("firm_changed") == [], "nor does saying the same again"


def test_bounced_address_is_marked_until_another_is_verified(driver: Driver, nora: Actor) -> None:
    bounced = AddressBounced(delivery_id="d", email="Post@muffe.example", at="2026-01-02T10:00Z")
    for utility, marks in ((TRAINING, 0), (BERGEN, 1), (BERGEN, 1)):
        with begin(Actor.system("identity", utility)) as work:
            on_address_bounced(bounced, work)
        assert len(driver.request(GetFirmProfile(), nora).undeliverable) == marks
    [mark] = driver.request(GetFirmProfile(), nora).undeliverable
    assert (mark.purpose, mark.email) == ("post", "Post@muffe.example")
    driver.request(UpdateFirm(emails=NewEmails(post=NEW)), nora)
    assert len(driver.request(GetFirmProfile(), nora).undeliverable) == 1
    driver.request(followed(driver, NEW))
    assert driver.request(GetFirmProfile(), nora).undeliverable == []


def test_firm_can_apply_to_another_utility_when_logged_in(
    driver: Driver, firm_id: str, nora: Actor
) -> None:
    listed = driver.request(ListFirmStandings(), nora).items
    assert [(s.utility, s.status) for s in listed] == [(BERGEN, "approved"), (TRAINING, None)]
    reader = nora.model_copy(update={"roles": frozenset({"applicant"})})
    assert isinstance(driver.refused(AskUtility(utility=TRAINING), reader), RoleMissing)
    assert isinstance(driver.refused(AskUtility(utility="atlantis"), nora), UnknownUtility)
    assert isinstance(driver.refused(AskUtility(utility=BERGEN), nora), FirmKnown)

    requested = driver.request(AskUtility(utility=TRAINING), nora).items
    assert [s.status for s in requested] == ["approved", "waiting"]
    [reported] = driver.published("firm_registered")
    assert (reported["firm_id"], reported["name"]) == (firm_id, "Muffe og Kran AS")
    [row] = driver.request(ListFirms(status="waiting"), driver.registrar(TRAINING)).items
    assert row.firm_id == firm_id
    assert isinstance(driver.refused(AskUtility(utility=TRAINING), nora), FirmKnown)

    session = driver.log_in()
    there = driver.actor(session)
    driver.request(ActFor(firm_id=firm_id, utility=TRAINING), there)
    acting = driver.actor(session)
    assert (acting.utility, acting.firm_approved) == (TRAINING, False), "drafts, and waits"
    people = driver.request(GetFirm(firm_id=firm_id), driver.registrar(TRAINING)).people
    assert [person.email for person in people] == [NORA]

    driver.request(RejectFirm(firm_id=firm_id, reason="Ikke her"), driver.registrar(TRAINING))
    turned_down = driver.request(ListFirmStandings(), nora).items[1]
    assert (turned_down.status, turned_down.reason) == ("rejected", "Ikke her")
    driver.request(UpdateFirm(municipality="Askøy"), driver.actor(session))
    assert driver.request(AskUtility(utility=TRAINING), nora).items[1].status == "waiting"
    assert driver.request(GetFirmProfile(), driver.actor(session)).municipality == "Askøy"


def test_a_stranger_with_the_firms_number_learns_nothing_and_leaves_nothing(driver, firm_id, nora):
    email, mobile = "fremmed@eksempel.example", "+4790000088"
    driver.registered(utility=TRAINING, admin={"email": email, "mobile": mobile})
    stranger = driver.actor(driver.log_in(email, mobile=mobile))
    standings = driver.request(ListFirmStandings(), stranger).items
    assert [each.status for each in standings] == [None, "waiting"]

    driver.request(UpdateFirm(emails=NewEmails(post=NEW)), stranger)
    driver.request(RejectFirm(firm_id=firm_id, reason="Ikke deres"), driver.registrar(TRAINING))
    driver.request(AskUtility(utility=TRAINING), nora)
    people = driver.request(GetFirm(firm_id=firm_id), driver.registrar(TRAINING)).people
    assert [person.email for person in people] == [NORA]
    assert isinstance(driver.refused(followed(driver, NEW)), LinkExpired)


def test_the_annual_reminder_is_repeated_after_30_days(driver: Driver, firm_id: str) -> None:
    for days, sent in ((366, 1), (29, 0), (2, 1)):
        driver.later(days * 24 * 3600)
        with begin(SYSTEM) as work:
            assert remind_firms(work) == sent
    ends = datetime.fromisoformat(driver.published("firm_link_issued")[-1]["expires_at"])
    assert ends - work.now == timedelta(days=60)
    link = followed(driver, driver.published("firm_link_issued")[-1]["email"])
    driver.later(61 * 24 * 3600)
    assert driver.refused(link).code == "LinkExpired"
