"""Practice mode: a user acts as both firm and staff at a private training utility.

The user gains no rights at any other utility.
"""

from __future__ import annotations

from collections.abc import Callable

import phonenumbers

from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.messages import Actor, RoleMissing, is_practice
from services.identity.contract.errors import (
    FirmNotFound,
    LoginExpired,
    NoTraining,
    TooManyPractices,
    UnknownUtility,
    WrongLogin,
)
from services.identity.contract.operations.login import BeginLogin, CompleteFactor
from services.identity.contract.operations.people import GetMe
from services.identity.contract.operations.practice import (
    CountPractices,
    EndPractices,
    EnterPractice,
    OpenPractice,
)
from services.identity.contract.operations.sessions import ActFor, CheckSession
from services.identity.contract.operations.utilities import ConfigureUtility, ListUtilities
from services.identity.contract.types.enums import Portal
from services.identity.practice import sweeps as practice_sweeps
from services.identity.practice.rules import MAX_STARTS
from tests.storage.identity.driver import BERGEN, NORA, PASSWORD, SYSTEM, TRAINING, Driver
from tests.storage.identity.invited import PER, PERS_MOBILE

HOUR, DAY = 3600, 24 * 3600
ADMINISTRATOR = Actor(
    audience="operator", user_id="boss", utility=BERGEN, roles=frozenset({"administrator"})
)


def enter(driver: Driver, actor: Actor, portal: Portal = "contractor", **requested: bool) -> Actor:
    """Enter practice mode on the given portal and return the actor."""
    door = driver.request(OpenPractice(portal=portal, **requested), actor)
    assert (door.portal, door.utility) == (portal, TRAINING)
    return driver.actor(driver.request(EnterPractice(ticket=door.ticket)), portal)


def test_one_person_plays_both_sides_and_gets_no_right_elsewhere(
    driver: Driver, nora: Actor
) -> None:
    firm = enter(driver, nora)
    staff = enter(driver, firm, "operator")
    assert is_practice(firm.utility)
    made = driver.published("utility_configured")[-1]
    assert (made["utility_id"], made["name"]) == (firm.utility, "ØVELSE Øvingsvann")
    assert (staff.utility, staff.user_id, staff.name) == (firm.utility, firm.user_id, nora.name)
    assert staff.roles == {"approver", "caseworker", "duty_officer", "zone_operator"}
    assert (firm.firm_name, firm.firm_approved) == (nora.firm_name, True)
    assert not {firm.user_id, firm.firm_id} & {nora.user_id, nora.firm_id}, "none of it is hers"
    colleague = enter(driver, staff, "operator", as_colleague=True)
    assert (colleague.utility, colleague.user_id != staff.user_id) == (staff.utility, True)

    me = driver.request(GetMe(), nora)
    assert (me.staff_roles, [each.utility for each in me.firms]) == ([], [BERGEN])
    login = BeginLogin(email=NORA, password=PASSWORD, portal="operator", utility=BERGEN)
    assert isinstance(driver.refused(login), WrongLogin)
    assert isinstance(driver.refused(ActFor(firm_id="", utility=BERGEN), staff), UnknownUtility)
    there = ActFor(firm_id=nora.firm_id, utility=BERGEN)
    assert isinstance(driver.refused(there, firm), FirmNotFound)
    assert [view.utility for view in driver.request(ListUtilities()).items] == [BERGEN, TRAINING]
    reached = [
        each for each in driver.published("person_changed") if each["person_id"] == firm.user_id
    ]
    assert reached[0]["email"].endswith(".invalid"), "an address that reaches nobody"
    number = phonenumbers.parse(reached[0]["mobile"])
    assert not phonenumbers.is_valid_number(number), "pages show it as a link to ring"


def test_ticket_is_single_use_and_short_lived(driver: Driver, nora: Actor) -> None:
    door = driver.request(OpenPractice(), nora)
    for_a_code = CompleteFactor(attempt=door.ticket, method="sms", code="123456")
    assert isinstance(driver.refused(for_a_code), LoginExpired)
    driver.request(EnterPractice(ticket=door.ticket))
    assert isinstance(driver.refused(EnterPractice(ticket=door.ticket)), LoginExpired)
    late = driver.request(OpenPractice(), nora)
    driver.later(61)
    assert isinstance(driver.refused(EnterPractice(ticket=late.ticket)), LoginExpired)


def test_practice_resets_on_request_and_every_night(driver: Driver, nora: Actor) -> None:
    first = driver.request(OpenPractice(), nora)
    assert first.cast
    assert driver.request(OpenPractice(), nora).cast is None, "it goes on"
    opened = driver.request(EnterPractice(ticket=first.ticket))
    player = driver.actor(opened)
    again = driver.request(OpenPractice(afresh=True), player)
    assert again.cast
    assert again.cast.utility != player.utility
    old = CheckSession(secret=opened.secret, portal="contractor")
    assert driver.refused(old).code == "SessionEnded"

    driver.later(DAY)
    assert run(practice_sweeps.end_yesterdays_practices) == 1
    assert driver.request(OpenPractice(), nora).cast, "a new day, a new practice"


def test_practice_starts_are_limited_per_hour(driver: Driver, nora: Actor) -> None:
    here = nora
    for _ in range(MAX_STARTS):
        here = enter(driver, here, afresh=True)
    refusal = driver.refused(OpenPractice(afresh=True), here)
    assert isinstance(refusal, TooManyPractices)
    assert 55 * 60 < (refusal.retry_after or 0) <= 60 * 60
    assert enter(driver, here).utility == here.utility, "the last one goes on"
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    per = enter(driver, driver.actor(driver.log_in(PER, PERS_MOBILE)))
    assert per.utility != here.utility, "a colleague has one of his own"
    driver.later(refusal.retry_after or 0)
    assert enter(driver, nora, afresh=True).utility != here.utility


def test_only_ended_practices_are_erased(driver: Driver, nora: Actor) -> None:
    before = {
        table: driver.count(table) for table in ("person", "firm", "utility", "login_session")
    }
    enter(driver, enter(driver, nora), "operator")
    assert (
        driver.request(EndPractices(), ADMINISTRATOR.model_copy(update={"utility": TRAINING})).count
        == 0
    )
    assert driver.request(CountPractices(), ADMINISTRATOR).count == 1
    assert isinstance(driver.refused(EndPractices(), nora), RoleMissing)
    assert isinstance(driver.refused(CountPractices(), nora), RoleMissing)
    assert driver.request(EndPractices(), ADMINISTRATOR).count == 1
    assert driver.recorded("practices_ended") == [{"count": 0}, {"count": 1}]
    assert run(practice_sweeps.erase_ended_practices) == 0, "what is under way comes to rest first"
    driver.later(HOUR + 1)
    assert run(practice_sweeps.erase_ended_practices) == 1
    assert {table: driver.count(table) for table in before} == before
    assert is_practice(driver.published("practice_erased")[0]["utility_id"])


def test_practice_requires_a_training_utility(driver: Driver, nora: Actor) -> None:
    [training] = [view for view in driver.request(ListUtilities()).items if view.training]
    real = training.model_copy(update={"training": False})
    driver.request(ConfigureUtility(view=real), SYSTEM)
    assert isinstance(driver.refused(OpenPractice(), nora), NoTraining)


def run(sweep: Callable[[Work], int]) -> int:
    """Run a periodic task once."""
    with begin(SYSTEM) as work:
        return sweep(work)


def test_user_can_start_a_new_practice_after_theirs_is_ended(driver: Driver, nora: Actor) -> None:
    player = enter(driver, nora)
    driver.request(EndPractices(), ADMINISTRATOR)
    assert enter(driver, player).utility != player.utility
