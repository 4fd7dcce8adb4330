"""Whatever is done to a shut-off and its turn-on, the public reads only times that were entered."""

from __future__ import annotations

import os
from contextlib import suppress
from datetime import time, timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations import orders
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.orders import WantedTime
from services.chassis import clock
from services.chassis.norway import add_working_days, at_local_time
from services.notify.contract.operations.public_notices import GetOrderNotice, PublishPublicNotice
from tests.support import seeded
from tests.support.attentive import SURE, sure

SIMPLE = (orders.AcceptOrder, orders.CompleteOrder, orders.ReopenOrder)


def weekday(ahead):
    return add_working_days(clock.today(), ahead)


class Outage:
    def __init__(self, life):
        life.approve()
        life.order("a", "shut_off", weekday(7))
        self.life, self.entered = life, set()
        self.ids = {each.kind: each.order_id for each in life.case.orders}
        self.do(orders.AcceptOrder, "shut_off")

    def order(self, kind):
        return self.life.call("staff", orders.GetOrder(order_id=self.ids[kind]))

    def window(self, kind):
        window = self.order(kind).window
        return window and [at_local_time(window.day, each) for each in (window.from_, window.to)]

    @property
    def notice(self):
        found = self.life.call("staff", GetOrderNotice(order_id=self.ids["shut_off"])).items
        return found[0] if found else None

    def do(self, command, kind, **given):
        self.life.town.portal.set_clock(clock.now() + timedelta(seconds=20))
        self.life.call("staff", sure(command(order_id=self.ids[kind], **given)))
        for each in self.ids:
            order = self.order(each)
            self.entered |= {*(self.window(each) or ())}
            self.entered |= {order.log[-1].at} if order.status == "done" else set()
        if (draft := self.notice) and draft.published_at is None:
            publish = PublishPublicNotice(
                notice_id=draft.notice_id, version_token=draft.desk.version_token
            )
            self.life.call("staff", publish)

    def check(self):
        notice, off, on = self.notice, self.order("shut_off"), self.order("turn_on")
        assert {notice.starts_at, notice.ends_at} - {None} <= self.entered
        assert on.status != "done" or off.status in ("done", "rejected")
        if off.status == "done":
            assert notice.kind == ("water_back" if on.status == "done" else "acute_closure")
            assert notice.starts_at in (None, off.log[-1].at)
        else:
            assert notice.kind not in ("acute_closure", "water_back")
        if off.status in ("accepted", "planned"):
            assert notice.starts_at == self.window("shut_off")[0]
        if notice.starts_at and off.status != "sent" and on.status in ("accepted", "planned"):
            end = self.window("turn_on")[1]  # an undone shut-off can come after its turn-on
            assert notice.ends_at == (end if end > notice.starts_at else None)


@pytest.mark.parametrize("number", range(int(os.environ.get("LIVES", "8"))))
def test_every_notice_matches_the_entered_times(life, number):
    del number  # the test's id seeds the generator
    outage, dice = Outage(life), seeded.generator()
    for _ in range(25):
        kind = dice.choice(["shut_off", "turn_on"])
        wanted = WantedTime(day=weekday(dice.randint(6, 9)), from_=time(dice.choice([8, 10, 12])))
        command, given = dice.choice(
            [
                *((each, {}) for each in SIMPLE * 2),
                *[(orders.MoveOrder, {"wanted": wanted, "confirmed": SURE})] * 3,
                (orders.PostponeOrder, {"reason": "Sykdom"}),
            ]
        )
        with suppress(RemoteRefusal):
            outage.do(command, kind, **given)
        outage.check()


def test_a_turn_on_cannot_be_done_before_its_shut_off(life):
    outage = Outage(life)

    with pytest.raises(RemoteRefusal, match="ActionNotOpen"):
        outage.do(orders.CompleteOrder, "turn_on")
    page = life.town.post(f"/bestillinger/{outage.ids['turn_on']}/complete", {})
    assert "Stengingen er ikke meldt utført" in page.text


def test_undoing_a_shut_off_retracts_that_the_water_is_off(life):
    outage = Outage(life)
    outage.do(orders.CompleteOrder, "shut_off")
    outage.do(orders.ReopenOrder, "shut_off")

    assert outage.notice.lead["nb"].startswith("Vi meldte ved en feil at vannet var stengt. ")


def test_without_a_turn_on_a_moved_shut_off_has_no_end(life):
    outage = Outage(life)
    outage.do(orders.RejectOrder, "turn_on", reason="Bestill på nytt")
    outage.do(orders.MoveOrder, "shut_off", wanted=WantedTime(day=weekday(8), from_=time(8)))

    assert outage.notice.ends_at is None
    assert "Vi vet ennå ikke når det er tilbake." in outage.notice.lead["nb"]


@pytest.mark.parametrize("kind", ["shut_off", "turn_on"])
def test_the_form_that_moves_a_published_shut_off_says_who_is_told(life, kind):
    outage = Outage(life)

    page = life.town.shown(f"/bestillinger/{outage.ids[kind]}?dag={weekday(9)}")
    assert "Foretaket, 0 abonnenter i området" in page
    assert "Flytt og varsle" in page


def test_a_waiting_pair_is_one_row_that_one_press_confirms(life):
    life.approve()
    life.order("a", "shut_off", weekday(7))
    off, on = life.case.orders

    assert life.town.shown("/dagens-jobber").count("Bekreft tiden") == 1
    done = life.town.post(f"/bestillinger/{off.order_id}/accept", {"til": "/dagens-jobber"})
    assert done.headers["location"] == "/dagens-jobber"
    assert life.call("staff", orders.GetOrder(order_id=on.order_id)).status == "accepted"


@pytest.fixture
def open_ended(life):
    """A published shut-off without a turn-on."""
    outage = Outage(life)
    outage.do(orders.RejectOrder, "turn_on", reason="Bestill på nytt")
    return outage


def left_off(life):
    return [each.order_id for each in life.call("staff", orders.ListOrders(water_off=True)).items]


def test_the_turn_on_of_a_later_pair_does_not_end_an_earlier_shut_off(life, open_ended):
    life.order("a", "shut_off", weekday(12))
    off, on = life.case.orders[-2:]
    open_ended.ids["later"] = on.order_id

    life.call("staff", orders.AcceptOrder(order_id=off.order_id))
    assert (open_ended.order("later").status, open_ended.notice.ends_at) == ("accepted", None)
    open_ended.do(orders.CompleteOrder, "shut_off")
    assert left_off(life) == [open_ended.ids["shut_off"]]
    assert life.call("a", GetCase(**life.on)).turn_on_missing
    life.call("staff", orders.RejectOrder(order_id=off.order_id, reason="Passer ikke"))
    assert open_ended.order("later").status == "cancelled"


def test_water_that_is_left_off_is_on_the_firms_start_page_until_a_turn_on_is_ordered(
    life, open_ended
):
    def warned():
        return [x for x in "ab" if "Bestill tid for påsetting" in life.town.shown("/saker", x)]

    assert warned() == []
    open_ended.do(orders.CompleteOrder, "shut_off")
    assert warned() == ["a"]
    life.order("a", "turn_on", weekday(8))
    assert warned() == []


@pytest.mark.parametrize("from_its_page", [True, False])
def test_a_turn_on_that_is_phoned_in_ends_the_shut_off(life, open_ended, from_its_page):
    open_ended.do(orders.CompleteOrder, "shut_off")
    off = open_ended.order("shut_off")
    form = {"orgnr": off.firm.orgnr, "kind": "turn_on", "place": off.place.upper()}
    form |= {"shut_off_id": off.order_id} if from_its_page else {"description": "A", "on_site": "B"}
    assert "Registrer påsetting" in life.town.shown(f"/bestillinger/{off.order_id}")

    entries = len(life.town.entries())
    [page] = {life.town.post("/bestillinger/haster", form).headers["location"] for _ in range(2)}
    assert len(life.town.entries()) == entries + 1
    open_ended.ids["turn_on"] = page.rpartition("/")[2]
    open_ended.do(orders.CompleteOrder, "turn_on")

    assert (open_ended.notice.kind, left_off(life)) == ("water_back", [])
    assert f'href="{page}"' in life.town.get("a", f"/saker/{off.case.case_id}").text
    assert "send inn meldingen" not in str(life.town.mail_to("post@a.example"))


def test_an_earlier_shut_off_does_not_let_a_turn_on_move_before_its_own(life, open_ended):
    life.order("a", "shut_off", weekday(12))
    open_ended.ids["later"] = life.case.orders[-1].order_id

    with pytest.raises(RemoteRefusal, match="NoWorkThatDay"):
        open_ended.do(orders.MoveOrder, "later", wanted=WantedTime(day=weekday(11), from_=time(8)))


def test_a_new_shut_off_does_not_show_a_turn_on_that_was_done_before_it(life):
    outage = Outage(life)
    outage.do(orders.CompleteOrder, "shut_off")
    outage.do(orders.RejectOrder, "turn_on", reason="Ring oss", confirmed=SURE)
    off = outage.order("shut_off")
    form = {"orgnr": off.firm.orgnr, "kind": "turn_on", "place": "A", "shut_off_id": off.order_id}
    page = life.town.post("/bestillinger/haster", form).headers["location"]
    outage.ids["turn_on"] = page.rpartition("/")[2]
    outage.do(orders.CompleteOrder, "turn_on")
    wanted = WantedTime(day=weekday(12), from_=time(8))
    new = life.call(
        "a", orders.PlaceOrder(**life.on, kind="shut_off", details=off.details, wanted=wanted)
    )

    assert page in life.town.get("staff", f"/bestillinger/{off.order_id}").text
    assert page not in life.town.get("staff", f"/bestillinger/{new.order_id}").text
