"""Saving and removing rotations, as docs/behaviour/rotations.md describes it."""

from __future__ import annotations

from datetime import date, datetime

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations
from sqlalchemy import text

from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.db.transaction import begin
from services.chassis.messages import InvalidRequest
from services.notify.contract.operations.roster import (
    ListOwnShifts,
    MakeOverride,
    RemoveRotation,
    SetRotation,
)
from services.notify.contract.operations.swaps import AnswerSwap, AskSwap
from services.notify.migrations import notify_0049_rotation_history
from tests.storage.notify.driver import SYSTEM, Driver
from tests.storage.notify.duty_roster import MOBILES, first_shifts, know, last_texts, officer
from tests.support.attentive import sure

PLANNER = officer("dina")
type Change = SetRotation | RemoveRotation


def at(day: int, hour: int = 8, minute: int = 0, month: int = 1) -> datetime:
    """Return an Oslo time in 2027, in which 4 January is a Monday."""
    return datetime(2027, month, day, hour, minute, tzinfo=OSLO)


def save(begins: datetime, people: str) -> SetRotation:
    turns = {"begins_on": begins.date(), "hand_over": begins.time(), "people": people.split()}
    return SetRotation(line="first", days=7, **turns)


def remove(day: int) -> RemoveRotation:
    return RemoveRotation(line="first", begins_on=date(2027, 1, day))


def go_to(driver: Driver, instant: datetime) -> None:
    driver.later(seconds=(instant - clock.now()).total_seconds())


def carry_out(driver: Driver, *changes: Change) -> None:
    for each in changes:
        driver.request(sure(each), PLANNER)


@pytest.fixture
def weeks(driver: Driver) -> Driver:
    """It is Wednesday 20 January. The weeks from 4 January are Ada's, Birk's and now Cato's."""
    go_to(driver, at(1))
    for person in MOBILES:
        know(driver, person)
    carry_out(driver, save(at(4), "ada birk cato"))
    last_texts(driver)
    go_to(driver, at(20, 10))
    return driver


def shown(instant: datetime) -> str:
    """Return `day.month hour:minute`, or `now`."""
    is_now = abs((instant - clock.now()).total_seconds()) < 120
    return "now" if is_now else f"{instant.astimezone(OSLO):%-d.%-m %H:%M}"


def asked(driver: Driver, change: Change) -> list[str]:
    try:
        driver.request(change, PLANNER)
    except InvalidRequest as refusal:
        found = [(each.code, each.facts) for each in refusal.errors]
        return [
            " ".join([code, *facts.get("name", "").split(), shown(starts)])
            for code, facts in found
            for starts in [datetime.fromisoformat(facts["starts"])]
        ]
    return []


@pytest.mark.parametrize(
    ("changes", "listed", "holder"),
    [
        ([save(at(18), "ada")], [18], "ada"),
        ([save(at(25), "ada")], [4, 25], "cato"),
        ([save(at(20, 15), "ada")], [4, 20], "cato"),
        ([save(at(4), "birk")], [4], "birk"),
        ([save(at(15), "ada"), save(at(11), "birk")], [11], "birk"),
        ([save(at(25), "ada"), save(at(11), "birk")], [11, 25], "birk"),
        ([save(at(20, 15), "ada"), save(at(11), "birk")], [11, 20], "birk"),
        ([save(at(15), "ada"), remove(15)], [4], "cato"),
        ([save(at(15), "ada"), save(at(11), "birk"), remove(11)], [4], "cato"),
        ([save(at(2), "birk"), remove(2)], [], None),
    ],
)
def test_a_saved_rotation_applies_and_is_listed(
    weeks: Driver, changes: list[Change], listed: list[int], holder: str | None
) -> None:
    carry_out(weeks, *changes)
    first = first_shifts(weeks).items[0]
    assert [each.begins_on.day for each in first.rotations] == listed
    assert next((each.person.person_id for each in first.shifts), None) == holder


@pytest.mark.parametrize(
    ("earlier", "change", "questions"),
    [
        ([], save(at(4), "ada birk cato"), []),
        ([], save(at(25), "ada birk cato"), []),
        ([], save(at(4), "ada birk"), ["all_shifts_lost Cato now", "shift_gained Ada now",
                                       "shift_gained Birk 25.1 08:00"]),
        ([], save(at(25), "birk ada cato"), ["shift_lost Ada 25.1 08:00",
                                             "shift_gained Birk 25.1 08:00"]),
        ([], save(at(6, month=12), ""), ["all_shifts_lost Ada 6.12 08:00",
                                         "shift_unstaffed 6.12 08:00",
                                         "all_shifts_lost Birk 13.12 08:00",
                                         "all_shifts_lost Cato 20.12 08:00"]),
        ([save(at(4), "ada")], remove(4), ["all_shifts_lost Ada now", "shift_unstaffed now"]),
        ([remove(4)], save(at(25), "ada"), ["shift_gained Ada 25.1 08:00"]),
        ([save(at(4), "ada"), save(at(18), "birk")], remove(18),
         ["rotation_resumes 4.1 08:00", "all_shifts_lost Birk now", "shift_gained Ada now"]),
    ],
)  # fmt: skip
def test_a_change_names_each_person_before_it_is_saved_and_then_notifies_them_once(
    weeks: Driver, earlier: list[Change], change: Change, questions: list[str]
) -> None:
    carry_out(weeks, *earlier)
    last_texts(weeks)
    before = first_shifts(weeks).rotations_version
    assert asked(weeks, change) == questions
    assert last_texts(weeks) == {}
    if questions:
        assert first_shifts(weeks).rotations_version == before
        carry_out(weeks, change)
    weeks.deliver()
    named = [phone for person, phone in MOBILES.items() if person.title() in " ".join(questions)]
    assert sorted(to for to, _ in weeks.telephone.texts) == named
    assert len(weeks.post.mails) == len(named)


@pytest.mark.parametrize(
    ("period", "change", "is_named"),
    [
        ((at(25), at(1, month=2)), save(at(4, 15, 30), "ada birk cato"), True),
        ((at(25), at(1, month=2)), save(at(4, 6), "ada birk cato"), True),
        ((at(18), at(25)), save(at(4, 15, 30), "ada birk cato"), True),
        ((at(25), at(1, month=2)), save(at(25), "cato ada birk"), True),
        ((at(25), at(1, month=2)), remove(4), True),
        ((at(25), at(1, month=2)), save(at(1, month=2), "cato"), False),
        ((at(26), at(27)), save(at(4, 15, 30), "ada birk cato"), False),
    ],
)
def test_an_override_is_named_if_its_shift_moves_or_changes_holder(
    weeks: Driver, period: tuple[datetime, datetime], change: Change, is_named: bool
) -> None:
    starts_at, ends_at = period
    cover = MakeOverride(line="first", starts_at=starts_at, ends_at=ends_at, person_id="birk")
    weeks.request(cover, PLANNER)
    assert any(x.startswith("override_mismatch Birk") for x in asked(weeks, change)) == is_named


@pytest.mark.parametrize(("is_accepted", "code"), [(True, "override"), (False, "swap")])
def test_a_swap_is_named_when_the_hand_over_moves(
    weeks: Driver, is_accepted: bool, code: str
) -> None:
    week = {"line": "first", "starts_at": at(25), "ends_at": at(1, month=2)}
    swap = weeks.request(AskSwap(person_id="birk", **week), officer("ada"))
    if is_accepted:
        weeks.request(AnswerSwap(swap_id=swap.swap_id, answer="accept"), officer("birk"))
    last_texts(weeks)
    later = save(at(4, 15, 30), "ada birk cato")
    assert f"{code}_mismatch Birk 25.1 08:00" in asked(weeks, later)
    carry_out(weeks, later)
    weeks.deliver()
    assert sorted(to for to, _ in weeks.telephone.texts) == [*MOBILES.values()]
    texts = last_texts(weeks)
    assert "25. januar 2027 kl. 08:00 til 1. februar 2027 kl. 08:00" in texts[MOBILES["birk"]]
    if is_accepted:
        hours = "Du har vakten fra 1. februar 2027 kl. 08:00 til 1. februar 2027 kl. 15:30"
        assert hours in texts[MOBILES["ada"]]


@pytest.mark.parametrize(
    ("changes", "cato_until"),
    [
        ([save(at(4), "birk ada")], "now"),
        ([save(at(4), "birk ada cato")], "25.1 08:00"),
        ([save(at(4, 15, 30), "ada birk cato")], "25.1 15:30"),
        ([save(at(11), "ada")], "now"),
        ([save(at(2), "ada")], "now"),
        ([save(at(25), "ada")], "25.1 08:00"),
        ([remove(4)], "now"),
        ([remove(4), save(at(4), "birk")], "now"),
    ],
)
def test_past_shifts_keep_their_holders(
    weeks: Driver, changes: list[Change], cato_until: str
) -> None:
    carry_out(weeks, *changes)
    feed = ListOwnShifts(after=at(1), before=at(31))
    assert [
        (person, shown(each.starts_at), shown(each.ends_at))
        for person in MOBILES
        for each in weeks.request(feed, officer(person)).items
        if each.starts_at < at(20)
    ] == [
        ("ada", "4.1 08:00", "11.1 08:00"),
        ("birk", "11.1 08:00", "18.1 08:00"),
        ("cato", "18.1 08:00", cato_until),
    ]


def test_rotations_of_an_earlier_release_give_the_same_shifts(weeks: Driver) -> None:
    carry_out(weeks, save(at(25), "birk ada"))
    feed = ListOwnShifts(after=at(1), before=at(28, month=2))
    before = weeks.request(feed, officer("ada")), first_shifts(weeks).rotations_version
    earlier = """
        DROP INDEX ix_duty_rotation_utility;
        ALTER TABLE duty_rotation DROP id, DROP saved_at, DROP removed_at,
            ADD CONSTRAINT pk_duty_rotation PRIMARY KEY (utility, line, begins_on)
    """
    with begin(SYSTEM) as work:
        work.session.execute(text(earlier))
        with Operations.context(MigrationContext.configure(work.session.connection())):
            notify_0049_rotation_history.upgrade()
    assert (weeks.request(feed, officer("ada")), first_shifts(weeks).rotations_version) == before
