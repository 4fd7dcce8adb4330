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
from tests.storage.identity.desk import BERGEN, NORA, PASSWORD, SYSTEM, TRAINING, Desk
from tests.storage.identity.invited import PER, PERS_MOBILE

HOUR, DAY = 3600, 24 * 3600
ADMINISTRATOR = Actor(
    audience="operator", user_id="boss", utility=BERGEN, roles=frozenset({"administrator"})
)


def enter(desk: Desk, actor: Actor, portal: Portal = "contractor", **asked: bool) -> Actor:
    """Enter practice mode on the given portal and return the actor."""
    door = desk.ask(OpenPractice(portal=portal, **asked), actor)
    assert (door.portal, door.utility) == (portal, TRAINING)
    return desk.actor(desk.ask(EnterPractice(ticket=door.ticket)), portal)


def test_one_person_plays_both_sides_and_gets_no_right_elsewhere(desk: Desk, nora: Actor) -> None:
    firm = enter(desk, nora)
    staff = enter(desk, firm, "operator")
    assert is_practice(firm.utility)
    made = desk.told("utility_configured")[-1]
    assert (made["utility_id"], made["name"]) == (firm.utility, "ØVELSE Øvingsvann")
    assert (staff.utility, staff.user_id, staff.name) == (firm.utility, firm.user_id, nora.name)
    assert staff.roles == {"approver", "caseworker", "duty_officer", "zone_operator"}
    assert (firm.firm_name, firm.firm_approved) == (nora.firm_name, True)
    assert not {firm.user_id, firm.firm_id} & {nora.user_id, nora.firm_id}, "none of it is hers"
    colleague = enter(desk, staff, "operator", as_colleague=True)
    assert (colleague.utility, colleague.user_id != staff.user_id) == (staff.utility, True)

    me = desk.ask(GetMe(), nora)
    assert (me.staff_roles, [each.utility for each in me.firms]) == ([], [BERGEN])
    login = BeginLogin(email=NORA, password=PASSWORD, portal="operator", utility=BERGEN)
    assert isinstance(desk.refused(login), WrongLogin)
    assert isinstance(desk.refused(ActFor(firm_id="", utility=BERGEN), staff), UnknownUtility)
    there = ActFor(firm_id=nora.firm_id, utility=BERGEN)
    assert isinstance(desk.refused(there, firm), FirmNotFound)
    assert [view.utility for view in desk.ask(ListUtilities()).items] == [BERGEN, TRAINING]
    reached = [each for each in desk.told("person_changed") if each["person_id"] == firm.user_id]
    assert reached[0]["email"].endswith(".invalid"), "an address that reaches nobody"
    number = phonenumbers.parse(reached[0]["mobile"])
    assert not phonenumbers.is_valid_number(number), "pages show it as a link to ring"


def test_ticket_is_single_use_and_short_lived(desk: Desk, nora: Actor) -> None:
    door = desk.ask(OpenPractice(), nora)
    for_a_code = CompleteFactor(attempt=door.ticket, method="sms", code="123456")
    assert isinstance(desk.refused(for_a_code), LoginExpired)
    desk.ask(EnterPractice(ticket=door.ticket))
    assert isinstance(desk.refused(EnterPractice(ticket=door.ticket)), LoginExpired)
    late = desk.ask(OpenPractice(), nora)
    desk.later(61)
    assert isinstance(desk.refused(EnterPractice(ticket=late.ticket)), LoginExpired)


def test_practice_resets_on_request_and_every_night(desk: Desk, nora: Actor) -> None:
    first = desk.ask(OpenPractice(), nora)
    assert first.cast
    assert desk.ask(OpenPractice(), nora).cast is None, "it goes on"
    opened = desk.ask(EnterPractice(ticket=first.ticket))
    player = desk.actor(opened)
    again = desk.ask(OpenPractice(afresh=True), player)
    assert again.cast
    assert again.cast.utility != player.utility
    old = CheckSession(secret=opened.secret, portal="contractor")
    assert desk.refused(old).code == "SessionEnded"

    desk.later(DAY)
    assert run(practice_sweeps.end_yesterdays_practices) == 1
    assert desk.ask(OpenPractice(), nora).cast, "a new day, a new practice"


def test_practice_starts_are_limited_per_hour(desk: Desk, nora: Actor) -> None:
    here = nora
    for _ in range(MAX_STARTS):
        here = enter(desk, here, afresh=True)
    refusal = desk.refused(OpenPractice(afresh=True), here)
    assert isinstance(refusal, TooManyPractices)
    assert enter(desk, here).utility == here.utility, "the last one goes on"
    desk.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    per = enter(desk, desk.actor(desk.log_in(PER, PERS_MOBILE)))
    assert per.utility != here.utility, "a colleague has one of his own"
    desk.later(refusal.retry_after or 0)
    assert enter(desk, nora, afresh=True).utility != here.utility


def test_only_ended_practices_are_erased(desk: Desk, nora: Actor) -> None:
    before = {table: desk.count(table) for table in ("person", "firm", "utility", "login_session")}
    enter(desk, enter(desk, nora), "operator")
    assert (
        desk.ask(EndPractices(), ADMINISTRATOR.model_copy(update={"utility": TRAINING})).count == 0
    )
    assert desk.ask(CountPractices(), ADMINISTRATOR).count == 1
    assert isinstance(desk.refused(EndPractices(), nora), RoleMissing)
    assert isinstance(desk.refused(CountPractices(), nora), RoleMissing)
    assert desk.ask(EndPractices(), ADMINISTRATOR).count == 1
    assert desk.recorded("practices_ended") == [{"count": 0}, {"count": 1}]
    assert run(practice_sweeps.erase_ended_practices) == 0, "what is under way comes to rest first"
    desk.later(HOUR + 1)
    assert run(practice_sweeps.erase_ended_practices) == 1
    assert {table: desk.count(table) for table in before} == before
    assert is_practice(desk.told("practice_erased")[0]["utility_id"])


def test_practice_requires_a_training_utility(desk: Desk, nora: Actor) -> None:
    [training] = [view for view in desk.ask(ListUtilities()).items if view.training]
    real = training.model_copy(update={"training": False})
    desk.ask(ConfigureUtility(view=real), SYSTEM)
    assert isinstance(desk.refused(OpenPractice(), nora), NoTraining)


def run(sweep: Callable[[Work], int]) -> int:
    """Run a periodic task once."""
    with begin(SYSTEM) as work:
        return sweep(work)


def test_user_can_start_a_new_practice_after_theirs_is_ended(desk: Desk, nora: Actor) -> None:
    player = enter(desk, nora)
    desk.ask(EndPractices(), ADMINISTRATOR)
    assert enter(desk, player).utility != player.utility
