"""Start and end of a submission freeze from Friday 24 February until Monday 13 March 2023.

The dates determine what is blocked; the week numbers are for display only.
"""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import Any

import pytest

from services.cases.contract.operations.deficiencies import (
    RequestInformation,
    SupplementCase,
)
from services.cases.contract.operations.drafts import SubmitCase, WithdrawCase
from services.cases.contract.operations.freezes import (
    ChangeFreeze,
    GetNotices,
    ListFreezes,
    MoveFreeze,
    PlanFreeze,
)
from services.cases.contract.operations.sent_letters import AcceptSupplement
from services.cases.contract.types.deficiencies import Answer, MissingItem
from services.cases.contract.types.freezes import FreezeView
from services.chassis.clock import OSLO
from services.chassis.norway import end_of_day
from tests.storage.cases.desk import Desk, reasons
from tests.storage.cases.people import (
    ADMINISTRATOR,
    BERGEN,
    CASEWORKER,
    FIRM,
    OTHER_STAFF,
    TRAINING,
)

STARTS = datetime(2023, 2, 24, tzinfo=OSLO)
ENDS = datetime(2023, 3, 13, tzinfo=OSLO)
REASON = {"nb": "Ny portal", "nn": "Ny portal", "en": "New portal"}
MOMENT = timedelta(seconds=1)


def _plan(**changes: Any) -> PlanFreeze:
    said: dict[str, Any] = {
        "starts_at": STARTS,
        "ends_at": ENDS,
        "blocks": ["new_cases", "supplements"],
        "reason": REASON,
    }
    return PlanFreeze(**{**said, **changes})


def _planned(desk: Desk, **changes: Any) -> FreezeView:
    desk.at(datetime(2023, 2, 1, 12, tzinfo=OSLO))
    return desk.ask(_plan(**changes), ADMINISTRATOR)


def test_new_cases_are_blocked_exactly_from_start_to_end(desk: Desk) -> None:
    _planned(desk)
    first, second, third = (desk.draft() for _ in range(3))
    desk.at(STARTS - MOMENT)
    assert desk.ask(SubmitCase(case_id=first.case_id), FIRM).status == "received"
    desk.at(STARTS)
    refusal = desk.refused(SubmitCase(case_id=second.case_id), FIRM)
    assert refusal.code == "IntakeFrozen"
    assert datetime.fromisoformat(refusal.facts["ends_at"]) == ENDS
    assert reasons(desk.look(second))["submit"] == "intake_frozen"
    desk.at(ENDS - MOMENT)
    assert desk.refused(SubmitCase(case_id=second.case_id), FIRM).code == "IntakeFrozen"
    desk.at(ENDS)
    assert desk.ask(SubmitCase(case_id=second.case_id), FIRM).status == "received"
    assert desk.look(third).status == "draft", "the draft is kept"


def test_urgent_case_bypasses_the_freeze(desk: Desk) -> None:
    _planned(desk)
    urgent = desk.draft(is_urgent=True, urgent_reason="Kjelleren står under vann")
    desk.at(STARTS)
    assert desk.ask(SubmitCase(case_id=urgent.case_id), FIRM).status == "received"


def test_freeze_blocks_supplements_but_not_withdrawal_or_staff_actions(desk: Desk) -> None:
    _planned(desk, blocks=["supplements"])
    case = desk.asked("Mangler kart", due_on=date(2023, 2, 20))
    other = desk.assigned()
    desk.at(STARTS)
    answer = Answer(item_id=case.deficiencies[0].items[0].item_id, text="Svar")
    request = SupplementCase(case_id=case.case_id, answers=[answer])
    assert desk.refused(request, FIRM).code == "IntakeFrozen"
    assert desk.submitted().status == "received", "only supplements are blocked"
    ask = RequestInformation(
        case_id=other.case_id, missing=[MissingItem(text="Kart")], due_on=date(2023, 3, 1)
    )
    desk.ask(ask, CASEWORKER)
    assert desk.ask(WithdrawCase(case_id=other.case_id), FIRM).status == "withdrawn"
    desk.at(ENDS)
    assert desk.ask(request, FIRM).status == "supplemented"


def test_deadline_within_a_freeze_moves_to_three_working_days_after_it(desk: Desk) -> None:
    desk.at(datetime(2023, 2, 1, 12, tzinfo=OSLO))
    inside = desk.asked("Mangler kart", due_on=date(2023, 3, 1))
    before = desk.asked("Mangler kart", due_on=date(2023, 2, 23))
    planned = desk.ask(_plan(), ADMINISTRATOR)
    moved = end_of_day(date(2023, 3, 16))
    assert desk.look(inside).due_at == desk.look(inside).deficiencies[0].due_at == moved
    assert desk.look(before).due_at == end_of_day(date(2023, 2, 23)), "its last day is not frozen"
    later = desk.asked("Mangler kart", due_on=date(2023, 3, 10))
    assert later.due_at == moved
    desk.ask(
        ChangeFreeze(freeze_id=planned.freeze_id, ends_at=datetime(2023, 3, 20, tzinfo=OSLO)),
        ADMINISTRATOR,
    )
    assert desk.look(later).due_at == end_of_day(date(2023, 3, 23)), "every date follows"
    desk.ask(ChangeFreeze(freeze_id=planned.freeze_id, cancel=True), ADMINISTRATOR)
    assert desk.look(later).due_at == end_of_day(date(2023, 3, 10))


def test_the_deprecated_move_freeze_changes_a_freeze(desk: Desk) -> None:
    later = datetime(2023, 3, 20, tzinfo=OSLO)
    moved = desk.ask(MoveFreeze(freeze_id=_planned(desk).freeze_id, ends_at=later), ADMINISTRATOR)
    assert moved.ends_at == later


def test_freeze_is_public_from_its_announcement_until_it_ends(desk: Desk) -> None:
    announce = datetime(2023, 2, 10, 8, tzinfo=OSLO)
    planned = _planned(desk, announce_at=announce)
    assert planned.state == "planned"
    assert desk.ask(GetNotices(utility=BERGEN)).items == []
    seen = []
    for instant in (announce, STARTS, ENDS - MOMENT):
        desk.at(instant)
        seen += [view.state for view in desk.ask(GetNotices(utility=BERGEN)).items]
    assert seen == ["announced", "active", "active"]
    assert desk.ask(GetNotices(utility=TRAINING)).items == []
    desk.at(ENDS)
    assert desk.ask(GetNotices(utility=BERGEN)).items == []
    assert [view.state for view in desk.ask(ListFreezes(), CASEWORKER).items] == ["ended"]
    assert desk.ask(ListFreezes(), OTHER_STAFF).items == []


def test_periodic_task_publishes_each_change_once(desk: Desk) -> None:
    _planned(desk)
    for instant in (STARTS - MOMENT, STARTS, STARTS, ENDS, ENDS):
        desk.at(instant)
        desk.sweep()
    told = desk.told("freeze_changed")
    assert [event["state"] for event in told] == ["announced", "active", "ended"]
    assert [event["revision"] for event in told] == [1, 2, 3]


def test_a_freeze_ends_after_it_starts_and_in_the_future(desk: Desk) -> None:
    desk.at(datetime(2023, 3, 20, tzinfo=OSLO))
    assert desk.refused(_plan(), ADMINISTRATOR).code == "BadInterval"
    desk.at(STARTS - MOMENT)
    assert desk.refused(_plan(ends_at=STARTS), ADMINISTRATOR).code == "BadInterval"
    planned = desk.ask(_plan(), ADMINISTRATOR)
    move = ChangeFreeze(freeze_id=planned.freeze_id, ends_at=STARTS)
    assert desk.refused(move, ADMINISTRATOR).code == "BadInterval"
    desk.at(STARTS)
    begun = ChangeFreeze(freeze_id=planned.freeze_id, starts_at=STARTS + timedelta(days=1))
    assert desk.refused(begun, ADMINISTRATOR).facts == {"reason": "begun"}
    desk.at(ENDS)
    late = ChangeFreeze(freeze_id=planned.freeze_id, cancel=True)
    assert desk.refused(late, ADMINISTRATOR).facts["status"] == "ended"


def test_administrators_freeze_their_own_utility(desk: Desk) -> None:
    assert desk.refused(_plan(), CASEWORKER).code == "RoleMissing"
    planned = _planned(desk)
    stranger = ADMINISTRATOR.model_copy(update={"utility": TRAINING})
    cancel = ChangeFreeze(freeze_id=planned.freeze_id, cancel=True)
    assert desk.refused(cancel, CASEWORKER).code == "RoleMissing"
    assert desk.refused(cancel, stranger).code == "FreezeNotFound"
    unknown = ChangeFreeze(freeze_id="unknown", cancel=True)
    assert desk.refused(unknown, ADMINISTRATOR).code == "FreezeNotFound"


def test_reason_and_scope_can_be_changed_like_the_times(desk: Desk) -> None:
    nowhere = _plan(reason={"nb": " ", "en": "New portal"})
    desk.at(datetime(2023, 2, 1, tzinfo=OSLO))
    assert [each.field for each in desk.refused(nowhere, ADMINISTRATOR).errors] == ["reason.nb"]
    planned = _planned(desk, reason={"nb": "Ny portal"})
    inside = desk.asked("Mangler kart", due_on=date(2023, 3, 1))
    assert inside.due_at == end_of_day(date(2023, 3, 16))
    change = ChangeFreeze(
        freeze_id=planned.freeze_id,
        seen=planned.version,
        blocks=["orders"],
        reason={"nb": "Strømbrudd"},
    )
    changed = desk.ask(change, ADMINISTRATOR)
    assert (changed.blocks, changed.reason) == (["orders"], {"nb": "Strømbrudd"})
    assert (changed.starts_at, changed.ends_at) == (STARTS, ENDS)
    assert desk.look(inside).due_at == end_of_day(date(2023, 3, 1)), "supplements are open then"
    assert desk.refused(change, ADMINISTRATOR).code == "Overtaken"
    unexplained = ChangeFreeze(freeze_id=planned.freeze_id, reason=nowhere.reason)
    assert [each.field for each in desk.refused(unexplained, ADMINISTRATOR).errors] == ["reason.nb"]


@pytest.mark.parametrize("day", [date(2023, 3, 12), date(2023, 3, 13)])
def test_deadline_is_not_moved_twice(desk: Desk, day: date) -> None:
    _planned(desk)
    case = desk.asked("Mangler kart", due_on=day)
    expected = date(2023, 3, 16) if day == date(2023, 3, 12) else day
    assert case.due_at == end_of_day(expected)


def test_moved_deadline_increments_the_case_version(desk: Desk) -> None:
    desk.at(datetime(2023, 2, 1, 12, tzinfo=OSLO))
    inside = desk.asked("Mangler kart", due_on=date(2023, 3, 1))
    outside = desk.asked("Mangler kart", due_on=date(2023, 2, 20))
    desk.ask(_plan(), ADMINISTRATOR)
    assert desk.look(inside).version == inside.version + 1, "an open page sees that it is old"
    assert desk.look(outside).version == outside.version


def test_overlapping_freezes_cannot_block_the_same_thing(desk: Desk) -> None:
    _planned(desk)
    inside: dict[str, Any] = {"starts_at": STARTS + timedelta(days=1), "blocks": ["new_cases"]}
    refusal = desk.refused(_plan(**inside), ADMINISTRATOR)
    assert (refusal.code, datetime.fromisoformat(refusal.facts["ends_at"])) == (
        "FreezesOverlap",
        ENDS,
    )
    desk.ask(_plan(**inside | {"blocks": ["orders"]}), ADMINISTRATOR)
    later = desk.ask(_plan(starts_at=ENDS, ends_at=ENDS + timedelta(days=1)), ADMINISTRATOR)
    earlier = ChangeFreeze(freeze_id=later.freeze_id, starts_at=ENDS - MOMENT)
    assert desk.refused(earlier, ADMINISTRATOR).code == "FreezesOverlap"


def test_active_freeze_can_be_extended_and_followed_by_another(desk: Desk) -> None:
    planned = _planned(desk)
    desk.at(STARTS + timedelta(days=1))
    later = ENDS + timedelta(days=2)
    longer = desk.ask(ChangeFreeze(freeze_id=planned.freeze_id, ends_at=later), ADMINISTRATOR)
    assert (longer.starts_at, longer.ends_at) == (STARTS, later)
    desk.ask(_plan(starts_at=later, ends_at=later + timedelta(days=1)), ADMINISTRATOR)
    assert len(desk.ask(ListFreezes(), CASEWORKER).items) == 2


def test_a_letter_that_was_answered_and_accepted_keeps_its_date(desk: Desk) -> None:
    desk.at(datetime(2023, 2, 1, 12, tzinfo=OSLO))
    case = desk.asked("Mangler kart", due_on=date(2023, 3, 1))
    answer = Answer(item_id=case.deficiencies[0].items[0].item_id, text="Svar")
    desk.ask(SupplementCase(case_id=case.case_id, answers=[answer]), FIRM)
    desk.ask(AcceptSupplement(case_id=case.case_id), CASEWORKER)
    desk.ask(_plan(), ADMINISTRATOR)
    assert desk.look(case).deficiencies[0].due_at == end_of_day(date(2023, 3, 1))
