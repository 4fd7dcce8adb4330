"""The on-call roster: who is paged, and substitutions."""

from __future__ import annotations

from datetime import date, time, timedelta

import pytest

from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.db.transaction import begin
from services.chassis.i18n import show_datetime
from services.chassis.messages import Actor
from services.notify.contract.events.on_call import OnCallChanged
from services.notify.contract.operations.on_call import AskTestCall, GetOnCall, SetOnCall
from services.notify.contract.operations.roster import (
    ListOwnShifts,
    ListRosters,
    MakeOverride,
    RemoveOverride,
    RemoveRotation,
    SetRotation,
)
from services.notify.contract.types.on_call import OnCall
from services.notify.lifeline.on_call import OnCallList
from services.notify.on_call.sweeps import announce_coming_shifts
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, UTILITY, Driver, staff
from tests.storage.notify.duty_roster import (
    ADA,
    BIRK,
    CATO,
    DAY,
    HOUR,
    RESERVE,
    call_all_night,
    first_shifts,
    in_hours,
    know,
    last_texts,
    officer,
    roster,
    rotate,
)
from tests.storage.notify.incidents.test_incidents import REFERENCE, report
from tests.support.attentive import SURE, sure

pytestmark = pytest.mark.slow

__all__ = ["roster"]


def test_on_call_officer_is_paged_first_and_the_reserve_last(roster: Driver) -> None:
    assert call_all_night(roster) == [ADA, CATO, RESERVE, ADA, CATO]


def test_next_officer_is_paged_after_the_hand_over(roster: Driver) -> None:
    roster.later(hours=1)
    assert call_all_night(roster)[:4] == [BIRK, CATO, RESERVE, ADA]


def test_new_mobile_is_paged_and_a_former_officer_is_not(roster: Driver) -> None:
    know(roster, "ada", 2, mobile="+4799900031")
    assert call_all_night(roster)[0] == "+4799900031"
    know(roster, "ada", 3, staff_roles=["caseworker"])
    flaws = roster.request(ListRosters(), officer("birk")).flaws
    assert {(flaw.fault, flaw.person.name) for flaw in flaws if flaw.person} == {
        ("unreachable", "Ada")
    }
    roster.request(report(reference="A-222222"))
    roster.deliver()
    assert roster.telephone.rings[-1] == (CATO, "A-222222")


def test_a_duty_officer_of_another_utility_is_not_on_call_here(roster: Driver) -> None:
    posts = [
        {"utility": UTILITY, "roles": ["caseworker"]},
        {"utility": OTHER_UTILITY, "roles": ["duty_officer"]},
    ]
    know(roster, "ada", 2, staff_of=[UTILITY, OTHER_UTILITY], posts=posts)
    people = [each.name for each in roster.request(ListRosters(), officer("cato")).people]
    assert people == ["Birk", "Cato"]
    assert call_all_night(roster)[0] == CATO


def test_colleagues_see_who_is_on_call_until_when_and_who_is_next(roster: Driver) -> None:
    seen = roster.request(GetOnCall(), officer("birk"))
    first, second = seen.now
    assert first.person is not None
    assert (first.line, first.person.name, first.person.phone) == ("first", "Ada", ADA)
    assert first.ends_at is not None
    assert timedelta(0) < first.ends_at - clock.now() <= HOUR
    assert (second.line, second.ends_at) == ("second", None)
    assert [(each.line, each.person and each.person.name) for each in seen.next] == [
        ("first", "Birk")
    ]
    assert len(first_shifts(roster).items[0].shifts) == 8, "what is left of today's, and a week"


def test_override_substitutes_an_officer_temporarily(roster: Driver) -> None:
    late = MakeOverride(
        line="first", starts_at=in_hours(-2), ends_at=in_hours(0.5), person_id="birk"
    )
    made = roster.request(late, officer("cato"))
    assert (made.person.name, made.made_by) == ("Birk", "Cato")
    assert made.starts_at > in_hours(-1)
    roster.request(report())
    roster.deliver()
    assert roster.telephone.rings == [(BIRK, REFERENCE)]
    again = RemoveOverride(override_id=made.override_id)
    neighbour = officer("ada", OTHER_UTILITY)
    assert roster.request(GetOnCall(), neighbour).now == []
    assert roster.refused(again, neighbour) == "RosterEntryNotFound"
    for request in (late, again):
        assert roster.refused(request, staff("caseworker")) == "RoleMissing"
    roster.request(again, officer("ada"))
    assert roster.refused(again, officer("ada")) == "RosterEntryNotFound"
    now = roster.request(GetOnCall(), officer("ada")).now[0].person
    assert now is not None
    assert now.name == "Ada"
    done = [(tag, facts["line"], facts["person_id"]) for tag, facts in roster.audit_log("override")]
    assert done == [("override_made", "first", "birk"), ("override_removed", "first", "birk")]


def test_both_officers_are_notified_of_an_override_and_its_removal(roster: Driver) -> None:
    span = {"starts_at": in_hours(-2), "ends_at": in_hours(0.5)}
    made = roster.request(MakeOverride(line="first", person_id="birk", **span), officer("cato"))
    roster.deliver()
    given, taken = (dict(roster.telephone.texts)[phone] for phone in (BIRK, ADA))
    assert given.startswith("Du har vakten fra")
    assert "Cato har endret vaktplanen" in given
    assert taken.startswith("Du har ikke lenger vakten fra")
    assert "Birk har den" in taken
    assert {to for to, _ in roster.post.mails} == {"ada@vann.example", "birk@vann.example"}
    roster.request(RemoveOverride(override_id=made.override_id), officer("ada"))
    roster.deliver()
    ((to, words),) = roster.telephone.texts[2:]
    assert (to, "Ada har den" in words) == (BIRK, True), "whoever did it knows"


def test_a_change_of_rotation_is_notified_and_logged(roster: Driver) -> None:
    now = in_hours(0).astimezone(OSLO)
    rotate(roster, "second", "birk", begins=now - HOUR, days=7)
    texts = last_texts(roster)
    assert texts.keys() == {BIRK, CATO}
    assert texts[BIRK].startswith("Ada har endret turnusen. Du har bakvakten fra")
    assert f"til {show_datetime(now - HOUR + 7 * DAY)}." in texts[BIRK], "not Cato's daily shift"
    assert "Du har ikke lenger bakvakten fra" in texts[CATO]
    rotate(roster, "second", "cato", begins=now + 9 * DAY)
    assert last_texts(roster).keys() == {BIRK, CATO}
    gone = RemoveRotation(line="second", begins_on=(now - HOUR).date(), confirmed=SURE)
    roster.request(gone, officer("ada"))
    assert "Du har bakvakten fra" in last_texts(roster)[CATO]
    *_, (_, planned), removed = roster.audit_log("rotation")
    assert (planned["line"], planned["people"], planned["days"]) == ("second", ["cato"], 1)
    assert planned["begins_on"] == f"{(now + 9 * DAY).date()}"
    assert removed == (
        "rotation_removed",
        {"line": "second", "begins_on": f"{(now - HOUR).date()}"},
    )


def test_stale_rotation_update_is_rejected(roster: Driver) -> None:
    seen = first_shifts(roster).rotations_version
    turns = SetRotation(
        line="leader", begins_on=clock.today(), hand_over=time(8), days=7, people=["ada"], seen=seen
    )
    roster.request(sure(turns), officer("ada"))
    late = turns.model_copy(update={"people": ["birk"]})
    gone = RemoveRotation(line="leader", begins_on=clock.today(), seen=seen)
    for request in (late, gone):
        assert roster.refused(request, officer("birk")) == "Overtaken"
    newest = {"seen": first_shifts(roster).rotations_version}
    roster.request(sure(late).model_copy(update=newest), officer("birk"))


def test_gaps_and_double_bookings_are_shown_weeks_ahead(roster: Driver) -> None:
    rotate(roster, "second", begins=(in_hours(0) + 20 * DAY).astimezone(OSLO))
    span = {"starts_at": in_hours(70), "ends_at": in_hours(71)}
    roster.request(MakeOverride(line="first", person_id="cato", **span), officer("ada"))
    found = roster.request(ListRosters(weeks=4), officer("ada")).flaws
    assert [(flaw.fault, flaw.line) for flaw in found] == [
        ("nobody", "leader"),
        ("twice", "second"),
        ("nobody", "second"),
    ], "also a line that nobody has ever had"


def test_colleagues_are_notified_once_of_an_unreachable_officer(roster: Driver) -> None:
    for revision, name in ((2, "Ada"), (3, "Ada Nygift")):
        know(roster, "ada", revision, name=name, staff_roles=["editor"])
    roster.deliver()
    last_texts = [
        to for to, words in roster.telephone.texts if "Ada kan ikke ringes lenger" in words
    ]
    assert sorted(last_texts) == [BIRK, CATO]
    assert call_all_night(roster)[0] == CATO


@pytest.mark.parametrize("actor", [Actor(), staff("caseworker"), officer("ada", OTHER_UTILITY)])
def test_nobody_else_sees_or_changes_the_roster(roster: Driver, actor: Actor) -> None:
    gone = RemoveRotation(line="first", begins_on=(in_hours(1) - DAY).astimezone(OSLO).date())
    assert roster.refused(gone, actor) in ("RoleMissing", "RosterEntryNotFound")
    if actor.utility == OTHER_UTILITY:
        assert roster.request(GetOnCall(), actor).now == []
    else:
        turns = SetRotation(
            line="first", begins_on=clock.today(), hand_over=time(8), days=7, people=["ada"]
        )
        for request in (ListRosters(), GetOnCall(), AskTestCall(), turns, gone):
            assert roster.refused(request, actor) == "RoleMissing"
    assert roster.request(GetOnCall(), officer("ada")).now[0].line == "first"


def test_roster_accepts_only_duty_officers_and_future_times(roster: Driver) -> None:
    ada = officer("ada")
    nobody = SetRotation(
        line="first", begins_on=clock.today(), hand_over=time(8), days=7, people=["nora"]
    )
    assert roster.refused(nobody, ada) == "NotADutyOfficer"
    long_ago = nobody.model_copy(update={"begins_on": date(1920, 1, 1), "people": ["ada"]})
    assert roster.refused(long_ago, ada) == "InvalidRequest"
    over = MakeOverride(
        line="first", starts_at=in_hours(-2), ends_at=in_hours(-1), person_id="birk"
    )
    assert roster.refused(over, ada) == "BadInterval"
    last_day = {"starts_at": in_hours(364 * 24), "ends_at": in_hours(365 * 24)}
    roster.request(over.model_copy(update=last_day), ada)
    too_far = over.model_copy(update={"ends_at": in_hours(367 * 24)})
    assert roster.refused(too_far, ada) == "BadInterval"


def test_the_lifeline_knows_the_shifts_ahead(roster: Driver, tmp_path: object) -> None:
    last_texts = roster.emitted("on_call_changed")
    assert [each["revision"] for each in last_texts] == [*range(1, len(last_texts) + 1)]
    kept = OnCallList(tmp_path, ["+4799900099"])  # type: ignore[arg-type] # is a Path
    for each in reversed(last_texts):
        kept.update(OnCallChanged.model_validate(each))
    assert kept.phones(UTILITY, in_hours(0)) == (ADA, CATO, RESERVE)
    assert kept.phones(UTILITY, in_hours(2)) == (BIRK, CATO, RESERVE, ADA)
    assert kept.phones(UTILITY, in_hours(26)) == (ADA, CATO, RESERVE)
    assert kept.phones(UTILITY, in_hours(24 * 100)) == (RESERVE, ADA)


def test_shifts_are_republished_before_the_lifelines_copy_runs_out(roster: Driver) -> None:
    roster.later(days=27)
    with begin(SYSTEM) as work:
        assert announce_coming_shifts(work) == 0
    roster.later(days=2)
    with begin(SYSTEM) as work:
        assert announce_coming_shifts(work) == 1
        assert announce_coming_shifts(work) == 0


def test_calendar_feed_lists_own_shifts_in_full(roster: Driver) -> None:
    roster.later(hours=48)
    request = ListOwnShifts(after=in_hours(0), before=in_hours(60))
    own = roster.request(request, officer("ada")).items
    assert [each.line for each in own] == ["first", "first"]
    assert own[0].starts_at < clock.now() - 20 * HOUR
    assert roster.request(request, officer("nora")).items == []
    after_hers = request.model_copy(update={"after": in_hours(3)})
    assert roster.request(after_hers, officer("ada")).items == own[1:]


def test_call_goes_only_to_the_requester(roster: Driver) -> None:
    roster.request(AskTestCall(), officer("cato"))
    roster.deliver()
    assert roster.telephone.rings == [(CATO, "test")]
    ((to, words),) = roster.telephone.texts
    assert to == CATO
    assert "prøve" in words
    know(roster, "cato", 2, mobile=None)
    assert roster.refused(AskTestCall(), officer("cato")) == "NoMobileKnown"
    assert roster.audit_log("test_call") == [("test_call", {"person": "cato"})]


def test_stale_reserve_update_is_rejected(roster: Driver) -> None:
    first = SetOnCall(
        utility=UTILITY, on_call=OnCall(phones=[CATO]), seen=first_shifts(roster).phones_version
    )
    roster.request(first, officer("ada"))
    late = first.model_copy(update={"on_call": OnCall(phones=[BIRK])})
    assert roster.refused(late, officer("birk")) == "Overtaken"


def test_a_substitute_is_on_the_roster_only_until_it_is_over(roster: Driver) -> None:
    know(roster, "ada", person_id="dag", mobile="+4799900024")
    span = {"starts_at": in_hours(0), "ends_at": in_hours(0.5)}
    roster.request(MakeOverride(line="first", person_id="dag", **span), officer("cato"))
    before = len(roster.emitted("on_call_changed"))

    roster.know_nora(revision=2, mobile="+4799900031")
    assert len(first_shifts(roster).items[0].overrides) == 1
    roster.later(hours=1)
    know(roster, "ada", 2, person_id="dag", mobile="+4799900032")

    assert first_shifts(roster).items[0].overrides == []
    assert len(roster.emitted("on_call_changed")) == before, "nobody else is rung for it"


@pytest.mark.parametrize(("minutes", "calls"), [(4, 1), (6, 0)])
def test_requested_test_call_expires_after_five_minutes(
    roster: Driver, minutes: int, calls: int
) -> None:
    roster.request(AskTestCall(), officer("cato"))
    roster.later(minutes=minutes)
    roster.deliver()
    assert len(roster.telephone.rings) == calls


@pytest.mark.parametrize(("days", "is_near"), [(55, True), (57, False)])
def test_next_holder_and_unreachable_officers_are_found_eight_weeks_ahead(
    roster: Driver, days: int, is_near: bool
) -> None:
    know(roster, "ada", person_id="dag", mobile="+4799900024")
    rotate(roster, "second", "dag", begins=in_hours(days * 24).astimezone(OSLO))
    last_texts(roster)
    following = roster.request(GetOnCall(), officer("ada")).next
    assert ("second" in [each.line for each in following]) == is_near
    know(roster, "ada", 2, person_id="dag", mobile=None)
    assert (CATO in last_texts(roster)) == is_near
