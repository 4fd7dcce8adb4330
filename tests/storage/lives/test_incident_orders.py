"""An incident and its urgent order agree on whether the water is off."""

from datetime import timedelta

import pytest

from gateway.emergency.receipt import secret_of
from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.events.orders import OrderPlaced
from services.cases.contract.operations.orders import (
    CompleteOrder,
    GetOrder,
    ListOrders,
    PlaceOrder,
    RejectOrder,
    ReopenOrder,
)
from services.cases.contract.operations.urgent_orders import RegisterUrgentOrder
from services.chassis import clock
from services.notify.contract.operations.closing import ResolveIncident
from services.notify.contract.operations.handling import RecordStep
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.operations.joining import JoinIncidents, PartIncident
from services.notify.contract.operations.public_notices import GetOrderNotice
from services.notify.contract.operations.reporting import WriteDownReport
from services.notify.contract.operations.water_left_off import ListWaterLeftOff, RecordWaterOn
from services.notify.incidents.order_reports import order_report
from tests.storage.lives.test_water_left_off import publish, reported
from tests.support.attentive import SURE


class Leak:
    """An incident with an urgent shut-off, whose notice is published."""

    def __init__(self, life, *, is_done=True, **report):
        self.life, self.reference = life, reported(life, **report)
        self.off = self.order("shut_off", incident=self.reference)
        if is_done:
            self.call(CompleteOrder(order_id=self.off))
        publish(life, self.notice)

    def call(self, request):
        self.life.town.portal.set_clock(clock.now() + timedelta(seconds=5))
        return self.life.call("staff", request)

    def do(self, command, **given):
        return self.call(command(reference=self.reference, **given))

    def order(self, kind, **given):
        given |= {"place": "Kaien 2", "details": {"description": "Brudd", "on_site": "Ola"}}
        request = RegisterUrgentOrder(orgnr=self.life.case.firm.orgnr, kind=kind, **given)
        return self.call(request).order_id

    def turn_on(self):
        return self.call(CompleteOrder(order_id=self.order("turn_on", shut_off_id=self.off)))

    @property
    def notice(self):
        return self.call(GetOrderNotice(order_id=self.off)).items[0]

    @property
    def listed(self):
        """The lengths of the duty centre's and the zone's lists of water left off."""
        return [len(self.call(x).items) for x in (ListWaterLeftOff(), ListOrders(water_off=True))]


@pytest.fixture
def leak(life):
    return Leak(life)


def test_closing_asks_about_water_that_the_order_has_shut_off(leak):
    assert leak.do(GetIncident).state == "water_off"
    with pytest.raises(RemoteRefusal, match="InvalidRequest"):
        leak.do(ResolveIncident, note="Ferdig")


@pytest.mark.parametrize("is_ordered", [False, True])
@pytest.mark.parametrize("way", ["step", "closing", "list", "order"])
def test_water_that_is_turned_on_in_one_place_is_on_in_all(leak, way, is_ordered):
    if is_ordered:
        leak.order("turn_on", shut_off_id=leak.off)
    if way == "step":
        leak.do(RecordStep, step="turn_on")
    leak.do(
        ResolveIncident, note="Ferdig", water={"step": None, "closing": "on"}.get(way, "stays_off")
    )
    if way == "list":
        leak.do(RecordWaterOn)
    elif way == "order":
        leak.turn_on()

    assert (leak.notice.kind, leak.listed) == ("water_back", [0, 0])
    assert leak.life.town.portal.sql("cases", "SELECT status FROM work_order") == [("done",)] * 2
    assert [each.kind for each in leak.do(GetIncident).log].count("turn_on") == 1


def test_undoing_the_turn_on_lists_the_closed_incident_again(leak):
    on = leak.turn_on()
    leak.do(ResolveIncident, note="Ferdig")
    leak.call(ReopenOrder(order_id=on.order_id))

    assert [each.outdated_notice for each in leak.call(ListWaterLeftOff()).items] == [None]


def test_undoing_the_shut_off_undoes_it_on_the_incident(leak):
    leak.call(ReopenOrder(order_id=leak.off))

    incident = leak.do(GetIncident)
    assert (incident.is_water_off, incident.state) == (False, "crew_sent")


def test_no_change_of_the_order_retracts_a_notice_against_the_officers_own_step(life):
    leak = Leak(life, is_done=False)
    leak.do(RecordStep, step="shut_off")
    leak.call(ReopenOrder(order_id=leak.off))
    leak.call(RejectOrder(order_id=leak.off, reason="Vakten stengte"))
    assert (leak.do(GetIncident).is_water_off, leak.notice.kind) == (True, "acute_closure")
    leak.do(ResolveIncident, note="Ferdig", water="on")

    assert (leak.listed, leak.notice.kind) == ([0, 0], "water_back")


@pytest.mark.parametrize("first", ["shut_off", "start_repair"])
def test_steps_on_the_incident_leave_no_open_order(life, first):
    leak = Leak(life, is_done=False)
    for step in (first, "turn_on"):
        leak.do(RecordStep, step=step)

    assert (leak.call(ListOrders()).items, leak.listed) == ([], [0, 0])
    assert (leak.notice.kind, leak.do(GetIncident).state) == ("water_back", "water_on")


def test_shutting_off_again_is_announced_and_so_is_its_end(leak):
    announced = []
    for step in ("turn_on", "shut_off", "turn_on"):
        leak.do(RecordStep, step=step)
        announced.append(leak.notice.kind)

    assert announced == ["water_back", "acute_closure", "water_back"]
    assert leak.call(ListOrders()).items == []


def test_closing_with_the_water_off_publishes_no_new_time(life):
    leak = Leak(life, is_done=False, water_off="yes")
    published = leak.notice
    life.town.portal.set_clock(clock.now() + timedelta(minutes=5))
    leak.do(ResolveIncident, note="Venter på deler", water="stays_off")

    assert (leak.notice.notice_id, leak.listed) == (published.notice_id, [1, 1])


def test_the_orders_notice_gets_an_area_from_the_reports_position(life):
    assert Leak(life, lat=60.39, lon=5.32).notice.shapes


def test_correcting_the_report_warns_of_the_order_and_allows_another(life, leak):
    assert "beholder adressen" in life.town.shown(f"/ny-hendelse?hendelse={leak.reference}")
    assert "Registrer hasteoppdrag" in life.town.shown(f"/hendelser/{leak.reference}")


def test_another_kind_of_order_does_not_replace_the_shut_off(leak):
    leak.order("turn_on", incident=leak.reference)

    assert leak.do(GetIncident).facts.order_id == leak.off


def test_a_merged_incident_has_water_when_both_its_shut_offs_have_ended(leak):
    other = Leak(leak.life)
    other.do(JoinIncidents, into=leak.reference)
    leak.turn_on()
    assert leak.do(GetIncident).is_water_off
    other.turn_on()
    assert not leak.do(GetIncident).is_water_off


def test_an_order_leaves_with_its_report_when_that_is_split_off(leak):
    other = reported(leak.life)
    leak.do(JoinIncidents, into=other)
    leak.do(PartIncident)
    for step in ("shut_off", "turn_on"):
        leak.call(RecordStep(reference=other, step=step))

    assert leak.notice.kind == "acute_closure"
    assert not leak.call(GetIncident(reference=other)).facts.order_id


def test_the_shut_off_links_to_the_turn_on_that_the_incident_added(life, leak):
    Leak(life).turn_on()
    leak.do(RecordStep, step="turn_on")
    case = leak.call(GetOrder(order_id=leak.off)).case
    own = ListOrders(case_id=case.case_id)
    [on] = [each.order_id for each in leak.call(own).items if each.kind == "turn_on"]

    assert f'href="/bestillinger/{on}"' in life.town.get("staff", f"/bestillinger/{leak.off}").text
    assert life.call("b", own).items == []


def test_a_second_shut_off_is_not_called_a_mistake(life, leak):
    for step in ("turn_on", "shut_off"):
        leak.do(RecordStep, step=step)

    sent = "SELECT DISTINCT message FROM delivery WHERE message ~ 'reopened'"
    assert life.town.portal.sql("notify", sent) == [("turn_on_reopened",)]


def test_the_reporter_sees_that_the_water_is_left_off_until_it_is_on(life, leak):
    leak.do(ResolveIncident, note="Venter på deler", water="stays_off")
    receipt = f"/akutt/{leak.reference}/{secret_of(leak.reference)}"
    assert "Vannet er fortsatt stengt" in life.town.shown(receipt, "")
    leak.do(RecordWaterOn)
    assert "Vannet er fortsatt stengt" not in life.town.shown(receipt, "")


def test_correcting_a_report_says_that_its_position_does_not_follow_the_address(life):
    references = reported(life), reported(life, lat=60.35, lon=5.27)
    forms = [life.town.shown(f"/ny-hendelse?hendelse={each}") for each in references]
    assert ["følger ikke adressen" in each for each in forms] == [False, True]


def test_the_log_retains_everything_that_a_correction_replaces(life):
    same = {"description": "Brudd", "severity": 3}
    first = WriteDownReport(
        place={"address": "Kaien 2", "lat": 60.35, "lon": 5.27},
        hazards=["traffic"],
        water_off="partly",
        reporter={"name": "Kari Først", "phone": "+4790000077"},
        **same,
    )
    reference = life.call("staff", first).reference
    new = {
        "place": {"address": "Kaien 9", "lat": None, "lon": None},
        "hazards": [],
        "water_off": "unknown",
        "reporter": {"name": "Ola", "phone": ""},
    }
    life.call("staff", WriteDownReport(reference=reference, **same, **new))

    log = life.call("staff", GetIncident(reference=reference)).log
    [text] = [each.text for each in log if each.kind == "write_down"]
    for old in ("Kaien 2", "60.35", "trafikk", "delvis stengt", "Kari Først", "90 00 00 77"):
        assert old in text


def test_a_notice_that_is_ahead_of_its_order_completes_it_and_still_lets_a_crew_be_logged(life):
    leak = Leak(life, is_done=False)
    assert leak.call(GetOrder(order_id=leak.off)).status == "done"
    assert leak.do(RecordStep, step="arrive").state == "water_off"


@pytest.mark.parametrize("is_off", [True, False])
def test_a_repair_order_shows_that_the_water_is_off_and_its_fulfilment_is_mailed(life, is_off):
    on = {"reference": reported(life)}
    life.call("staff", RecordStep(**on, step="shut_off"))
    life.call("staff", ResolveIncident(**on, note="Privat", water="stays_off" if is_off else "on"))
    order = life.others.order_repair(life.others.give_notice(incident=on["reference"]).case_id)
    shown = life.town.shown(f"/saker/{order.case_id}")
    assert ("Vannet er stengt til feilen er utbedret" in shown) is is_off
    life.others.report_repair(order.case_id)
    mails = life.town.portal.sql("notify", "SELECT message FROM delivery")
    assert (("repaired_water_off",) in mails) is is_off


def test_an_urgent_order_gives_the_lifeline_the_number_that_notify_has(life):
    life.approve()
    details = {"description": "Kjelleren fylles"}
    life.do(
        "a", PlaceOrder(**life.on, kind="shut_off", urgent=True, details=details, confirmed=SURE)
    )
    [event] = [x for x in life.town.portal.events if x.type == OrderPlaced.type_name()]
    report = order_report(OrderPlaced.model_validate(event.data), event.utility, clock.now())
    incident = life.call("staff", GetIncident(reference=report.reference))
    assert report.reporter.phone == "+4790000100"
    assert report.reporter.phone in incident.model_dump_json()
    assert "cases.audit" not in life.town.portal.tables_with("4790000100")
