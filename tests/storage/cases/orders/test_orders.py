"""Orders for work on the public network, from request to the crew's visit."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta

import pytest

from services.cases.contract.operations.completion import (
    ApproveDocumentation,
    DeliverCompletion,
    DeliverItem,
)
from services.cases.contract.operations.drafts import SubmitCase
from services.cases.contract.operations.endings import CloseCase
from services.cases.contract.operations.exemptions import GrantExemption
from services.cases.contract.operations.freezes import PlanFreeze
from services.cases.contract.operations.order_rules import GetOrderRules, SetOrderRules
from services.cases.contract.operations.orders import (
    AcceptOrder,
    CancelOrder,
    ChangeOrder,
    CompleteOrder,
    GetOrder,
    ListOrderDays,
    ListOrders,
    MoveOrder,
    PlaceOrder,
    PostponeOrder,
    RejectOrder,
    ReopenOrder,
    ReportFault,
    ReportTold,
    ReportWastedTrip,
    StartOrder,
)
from services.cases.contract.operations.reading import GetTimeline
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.orders import (
    Crew,
    Hours,
    OrderDetails,
    OrderView,
    WantedTime,
)
from services.chassis import clock
from services.chassis.clock import OSLO
from tests.storage.cases.desk import Desk
from tests.storage.cases.ordering import FRIDAY, MONDAY, THURSDAY, ZONE, ordering
from tests.storage.cases.people import (
    ADMINISTRATOR,
    CASEWORKER,
    FIRM,
    OTHER_STAFF,
    READER,
    STRANGER,
)


def _crews(desk: Desk, *codes: str) -> None:
    crews = [Crew(code=code, name=f"Lag {code}", zone="sentrum") for code in codes]
    desk.ask(SetOrderRules(crews=crews), ZONE)


def test_order_advances_the_case_and_ends_with_the_crews_visit(
    desk: Desk, approved: CaseView
) -> None:
    order = desk.ask(ordering(approved, at=None), FIRM)
    assert (order.status, order.number, order.zone) == ("sent", "B-2026-000001", "sentrum")
    assert order.window is not None
    assert (order.window.day, order.window.from_) == (THURSDAY, time(8)), "the first that is free"
    case = desk.look(approved)
    assert (case.status, case.lapses_at) == ("approved", None), "used, though not yet begun"
    assert [each.number for each in case.orders] == [order.number]
    assert desk.told("order_placed")[0]["zone_email"] == "sentrum@vann.example"
    desk.ask(AcceptOrder(order_id=order.order_id), ZONE)
    desk.ask(ReportTold(order_id=order.order_id), FIRM)
    desk.ask(StartOrder(order_id=order.order_id), ZONE)
    done = desk.ask(CompleteOrder(order_id=order.order_id, reason="Ventil 12 går tungt"), ZONE)
    assert (done.status, [each.name for each in done.actions]) == ("done", ["reopen"])
    assert [each.action for each in done.log] == [
        "place",
        "accept",
        "report_told",
        "start",
        "complete",
    ]


def test_cutoff_for_thursday_is_monday_at_ten(desk: Desk, approved: CaseView) -> None:
    days = desk.ask(ListOrderDays(kind="shut_off", case_id=approved.case_id), FIRM)
    assert (days.earliest, days.items[0].day) == (THURSDAY, THURSDAY)
    desk.at(MONDAY.replace(hour=10))
    late = desk.refused(ordering(approved), FIRM)
    assert (late.code, late.facts["earliest"]) == ("OrderTooLate", FRIDAY.isoformat())
    assert desk.ask(ListOrderDays(kind="shut_off", case_id=approved.case_id), FIRM).earliest == (
        FRIDAY
    )
    assert desk.look(approved).status == "approved", "a refused order changes nothing"


def test_last_window_goes_to_one_order_and_the_other_is_offered_the_next(
    desk: Desk, approved: CaseView
) -> None:
    _crews(desk, "1")
    desk.ask(ordering(approved, at=8), FIRM)
    taken = desk.refused(ordering(approved, at=8), FIRM)
    assert taken.code == "WindowTaken"
    assert taken.facts["next"] == {"date": "2026-09-10", "from": "10:00", "to": "12:00"}
    days = desk.ask(ListOrderDays(kind="shut_off", case_id=approved.case_id), FIRM).items
    assert [each.free for each in days[0].windows] == [False, True, True]
    for hour in (10, 12):
        desk.ask(ordering(approved, at=hour), FIRM)
    full = desk.refused(ordering(approved, at=None), FIRM)
    assert full.facts["next"] == {"date": "2026-09-11", "from": "08:00", "to": "10:00"}
    _crews(desk, "1", "2")
    second = desk.ask(ordering(approved, at=8), FIRM)
    assert second.crew == "Lag 2"


def test_a_change_frees_the_old_window_until_the_limit(desk: Desk, approved: CaseView) -> None:
    _crews(desk, "1")
    order = desk.ask(ordering(approved, at=8), FIRM)
    friday = WantedTime(day=FRIDAY, from_=time(8))
    changed = desk.ask(ChangeOrder(order_id=order.order_id, wanted=friday), FIRM)
    assert changed.window is not None
    assert changed.window.day == FRIDAY
    desk.ask(ordering(approved, at=8), FIRM)
    desk.at(datetime(2026, 9, 10, 12, tzinfo=OSLO))
    cancel = CancelOrder(order_id=order.order_id, reason="Regn")
    assert desk.refused(cancel, FIRM).code == "ChangeTooLate"
    desk.at(datetime(2026, 9, 10, 11, 59, tzinfo=OSLO))
    assert desk.ask(cancel, FIRM).status == "cancelled"
    assert desk.told("order_cancelled")[0]["reason"] == "Regn"


def test_zone_can_move_reject_postpone_and_report_a_wasted_trip(
    desk: Desk, approved: CaseView
) -> None:
    _crews(desk, "1", "2")
    order = desk.ask(ordering(approved, at=8), FIRM)
    at_noon = WantedTime(day=FRIDAY, from_=time(12, 30), to=time(13))
    move = MoveOrder(order_id=order.order_id, wanted=at_noon, crew="2", reason="Kollisjon")
    moved = desk.ask(move, ZONE)
    assert (moved.status, moved.crew) == ("planned", "Lag 2")
    other = desk.ask(ordering(approved, at=10), FIRM)
    clash = move.model_copy(update={"order_id": other.order_id})
    assert desk.refused(clash, ZONE).code == "WindowTaken"
    assert desk.refused(clash.model_copy(update={"crew": "9"}), ZONE).code == "NoSuchCrew"
    why = {"order_id": order.order_id, "reason": "Grøften var ikke sikret"}
    assert desk.refused(ReportWastedTrip(**why), ZONE).facts["reason"] == "not_yet"
    desk.at(datetime(2026, 9, 11, 13, tzinfo=OSLO))
    wasted = desk.ask(ReportWastedTrip(**why), ZONE)
    assert (wasted.status, wasted.wasted_trips, wasted.window) == ("postponed", 1, None)
    assert desk.told("order_postponed")[0]["wasted"] is True
    again = WantedTime(day=date(2026, 9, 18))
    assert desk.ask(ChangeOrder(order_id=order.order_id, wanted=again), FIRM).status == "sent"
    assert [each["changed"] for each in desk.told("order_placed")] == [False, False, True]
    assert desk.ask(PostponeOrder(**why), ZONE).status == "postponed"
    assert desk.ask(RejectOrder(**why), ZONE).status == "rejected"


def test_orders_are_cancelled_when_the_case_ends(desk: Desk, approved: CaseView) -> None:
    accepted, postponed = (desk.ask(ordering(approved), FIRM) for _ in range(2))
    desk.ask(AcceptOrder(order_id=accepted.order_id), ZONE)
    desk.ask(PostponeOrder(order_id=postponed.order_id, reason="Frost"), ZONE)
    desk.ask(
        CloseCase(case_id=approved.case_id, reason="Arbeidet er avlyst", sure=True), CASEWORKER
    )
    for order in (accepted, postponed):
        assert desk.ask(GetOrder(order_id=order.order_id), ZONE).status == "cancelled"
    for told in desk.told("order_cancelled"):
        said = (told["reason"], told["zone_email"])
        assert said == ("Arbeidet er avlyst", "sentrum@vann.example")
    history = desk.ask(GetTimeline(case_id=approved.case_id), FIRM).items
    assert [entry.action for entry in history if entry.action.startswith("order_")] == [
        *("order_work", "order_work", "order_accept", "order_postpone"),
        *("order_cancel", "order_cancel"),
    ]


def test_water_is_not_turned_on_before_it_is_shut_off(desk: Desk, approved: CaseView) -> None:
    desk.ask(ordering(approved, FRIDAY), FIRM)
    refused = desk.refused(ordering(approved, THURSDAY, kind="turn_on"), FIRM)
    assert [error.code for error in refused.errors] == ["before_shut_off"]
    desk.ask(ordering(approved, FRIDAY, kind="turn_on"), FIRM)


def test_early_turn_on_is_reported_with_the_other_errors(desk: Desk, approved: CaseView) -> None:
    shut_off = ordering(approved, FRIDAY)
    details = shut_off.details.model_copy(update={"on_site": "Kari"})
    both = {"details": details, "turn_on": ordering(approved, THURSDAY).wanted}
    refused = desk.refused(shut_off.model_copy(update=both), FIRM)
    assert [error.code for error in refused.errors] == ["phone_missing", "before_shut_off"]


def test_order_preconditions(desk: Desk, approved: CaseView) -> None:
    waiting = desk.ask(SubmitCase(case_id=desk.draft().case_id), FIRM)
    assert desk.refused(ordering(waiting), FIRM).code == "ActionNotOpen"
    whole = ordering(approved)
    changed = whole.model_copy(update={"details": OrderDetails(plans_unchanged=False)})
    assert desk.refused(changed, FIRM).code == "PlansChanged"
    silent = desk.refused(whole.model_copy(update={"details": OrderDetails()}), FIRM)
    assert [error.field for error in silent.errors] == ["details.affected"]
    unpaid = desk.refused(ordering(approved, kind="tapping"), FIRM)
    assert [error.field for error in unpaid.errors] == ["details.permit", "details.fee"]
    sunday = ordering(approved, date(2026, 9, 13))
    assert desk.refused(sunday, FIRM).code == "NoWorkThatDay"
    empty = whole.model_copy(update={"wanted": None, "details": OrderDetails(on_site="Ola")})
    missing = [error.field for error in desk.refused(empty, FIRM).errors]
    assert missing == ["wanted.date", "details.affected", "details.on_site"], "all of it at once"
    meter = desk.decided("VMAL", "approved")
    assert desk.refused(ordering(meter, kind="flushing"), FIRM).code == "KindNotOffered"


def test_a_freeze_stops_orders_and_urgent_ones_pass(desk: Desk, approved: CaseView) -> None:
    reason = {"nb": "Flytting", "nn": "Flytting", "en": "Moving"}
    until = clock.now() + timedelta(days=5)
    freeze = PlanFreeze(
        starts_at=clock.now() - timedelta(hours=1), ends_at=until, blocks=["orders"], reason=reason
    )
    planned = desk.ask(freeze, ADMINISTRATOR)
    assert desk.refused(ordering(approved), FIRM).code == "IntakeFrozen"
    urgent = PlaceOrder(case_id=approved.case_id, kind="shut_off", urgent=True)
    assert desk.refused(urgent, FIRM).code == "AnswerMissing", "it says why"
    leak = urgent.model_copy(update={"details": OrderDetails(description="Vannet fosser")})
    order = desk.ask(leak, FIRM)
    assert (order.status, order.window, order.urgent) == ("sent", None, True)
    exempt = GrantExemption(
        freeze_id=planned.freeze_id, case_id=approved.case_id, reason="Avtalt med sonen"
    )
    desk.ask(exempt, ZONE)
    assert desk.ask(ordering(approved), FIRM).status == "sent"


def test_permissions_to_view_and_change_an_order(desk: Desk, approved: CaseView) -> None:
    order: OrderView = desk.ask(ordering(approved), FIRM)
    get, accept = GetOrder(order_id=order.order_id), AcceptOrder(order_id=order.order_id)
    for stranger in (STRANGER, OTHER_STAFF):
        assert desk.refused(get, stranger).code == "OrderNotFound"
        assert desk.ask(ListOrders(), stranger).items == []
    assert desk.refused(accept, CASEWORKER).code == "RoleMissing"
    assert desk.refused(CancelOrder(order_id=order.order_id), READER).code == "RoleMissing"
    for insider in (FIRM, READER, ZONE, CASEWORKER):
        assert desk.ask(get, insider).number == order.number
        assert [each.number for each in desk.ask(ListOrders(), insider).items] == [order.number]
    friday = ListOrders.model_validate({"from": FRIDAY})
    assert desk.ask(friday, ZONE).items == []


def test_a_utility_sets_its_own_rules(desk: Desk, approved: CaseView) -> None:
    rule = next(each for each in desk.ask(GetOrderRules(), FIRM).kinds if each.kind == "shut_off")
    morning = [Hours(from_=time(7), to=time(9))]
    own = rule.model_dump(include={"offered", "lead", "change"}) | {"windows": morning}
    change = SetOrderRules.model_validate({"kinds": {"shut_off": own}, "closed": [THURSDAY]})
    assert desk.refused(change, ZONE).code == "RoleMissing"
    desk.ask(change, ADMINISTRATOR)
    [(_, by, facts)] = desk.recorded("order_rules_set")
    assert (by, facts["before"]["closed"], facts["after"]["closed"]) == ("adam", [], ["2026-09-10"])
    days = desk.ask(ListOrderDays(kind="shut_off", case_id=approved.case_id), FIRM).items
    assert (days[0].day, days[0].windows[0].from_) == (FRIDAY, time(7))
    stale = change.model_copy(update={"seen": desk.ask(GetOrderRules(), ADMINISTRATOR).version})
    desk.ask(SetOrderRules(crews=[]), ADMINISTRATOR)
    desk.ask(stale, ADMINISTRATOR)
    desk.ask(SetOrderRules(closed=[FRIDAY]), ADMINISTRATOR)
    assert desk.refused(stale, ADMINISTRATOR).code == "Overtaken"
    lost = SetOrderRules(crews=[Crew(code="1", name="Lag 1", zone="nord")])
    assert desk.refused(lost, ZONE).code == "NoSuchZone"
    twice = SetOrderRules(crews=[Crew(code="1", name=name, zone="sentrum") for name in "AB"])
    assert [error.code for error in desk.refused(twice, ZONE).errors] == ["crew_repeated"]


@pytest.mark.parametrize(
    "odd",
    [
        WantedTime(day=FRIDAY + timedelta(days=2), from_=time(10), to=time(11)),
        WantedTime(day=FRIDAY, from_=time(2), to=time(3)),
        WantedTime(day=FRIDAY + timedelta(weeks=9), from_=time(10), to=time(11)),
    ],
    ids=["a Sunday", "at night", "another year's calendar"],
)
def test_unusual_time_needs_confirmation(desk: Desk, approved: CaseView, odd: WantedTime) -> None:
    _crews(desk, "1")
    order = desk.ask(ordering(approved, at=8), FIRM)
    slip = MoveOrder(order_id=order.order_id, wanted=odd)
    refusal = desk.refused(slip, ZONE)
    assert [(each.field, each.code) for each in refusal.errors] == [("wanted.date", "odd_time")]
    assert desk.ask(GetOrder(order_id=order.order_id), ZONE).window == order.window
    meant = desk.ask(slip.model_copy(update={"sure": True}), ZONE)
    assert meant.window is not None
    assert meant.window.day == odd.day
    other_crew = slip.model_copy(update={"crew": "1"})
    assert desk.ask(other_crew, ZONE).crew == "Lag 1", "the same time is not asked about again"


def test_failed_inspection_is_notified_and_waits_for_the_firm(
    desk: Desk, approved: CaseView
) -> None:
    order = desk.ask(ordering(approved, kind="inspection"), FIRM)
    fault = ReportFault(order_id=order.order_id, reason="Ikke fyll igjen grøfta")
    assert desk.ask(fault, ZONE).status == "not_in_order"
    told = desk.told("order_progressed")[-1]
    assert (told["order"]["status"], told["reason"]) == ("not_in_order", fault.reason)
    case = desk.look(approved)
    assert (case.orders[0].status, case.waiting_on) == ("not_in_order", "firm")

    desk.ask(ReopenOrder(order_id=order.order_id), ZONE)
    assert desk.look(approved).waiting_on == "nobody", "a wrong tap"
    desk.ask(fault, ZONE)
    again = desk.ask(ordering(approved, FRIDAY, kind="inspection"), FIRM)
    assert desk.look(approved).waiting_on == "nobody", "it is to be looked at again"
    desk.ask(CancelOrder(order_id=again.order_id), FIRM)
    assert desk.look(approved).waiting_on == "firm"

    valve = desk.ask(ordering(approved), FIRM)
    other = fault.model_copy(update={"order_id": valve.order_id})
    assert desk.refused(other, ZONE).facts["reason"] == "no_inspection"


def test_closing_a_case_after_a_failed_inspection_needs_confirmation(
    desk: Desk, approved: CaseView
) -> None:
    case_id = approved.case_id
    order = desk.ask(ordering(approved, kind="inspection"), FIRM)
    desk.ask(ReportFault(order_id=order.order_id, reason="Røret ligger for grunt"), ZONE)
    closing = desk.refused(CloseCase(case_id=case_id), CASEWORKER)
    assert [error.code for error in closing.errors] == ["not_in_order", "work_not_done"]
    for part in desk.look(approved).checklist.owed:
        desk.ask(DeliverItem(case_id=case_id, item=part.item, text="På papir"), FIRM)
    done = DeliverCompletion(case_id=case_id)
    errors = desk.refused(done, FIRM).errors
    assert [(each.field, each.code) for each in errors] == [("text", "trench_not_in_order")]
    still = desk.look(approved)
    assert (still.waiting_on, still.inspect_again) == ("firm", True)
    desk.ask(done.model_copy(update={"text": "Røret er senket til 1,6 m"}), FIRM)
    approve = ApproveDocumentation(case_id=case_id)
    assert [error.code for error in desk.refused(approve, CASEWORKER).errors] == ["not_in_order"]
    ended = desk.ask(approve.model_copy(update={"sure": True}), CASEWORKER)
    assert ended.status == "closed"


def test_order_cannot_be_answered_from_a_stale_page(desk: Desk, approved: CaseView) -> None:
    read = desk.ask(ordering(approved), FIRM)
    friday = ChangeOrder(order_id=read.order_id, wanted=WantedTime(day=FRIDAY), seen=len(read.log))
    changed = desk.ask(friday, FIRM)
    accept = AcceptOrder(order_id=read.order_id, seen=len(read.log))
    assert desk.refused(accept, ZONE).code == "OrderMoved"
    assert desk.ask(GetOrder(order_id=read.order_id), FIRM).status == "sent"
    accepted = desk.ask(accept.model_copy(update={"seen": len(changed.log)}), ZONE)
    assert (accepted.status, accepted.window) == ("accepted", changed.window)
    noon = WantedTime(day=FRIDAY, from_=time(12), to=time(13))
    desk.ask(MoveOrder(order_id=read.order_id, wanted=noon), ZONE)
    tell = ReportTold(order_id=read.order_id, seen=len(accepted.log))
    assert desk.refused(tell, FIRM).code == "OrderMoved", "the neighbours know another time"
