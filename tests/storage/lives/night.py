"""A model of docs/behaviour/outages.md, in which an area is a plain set of houses.

The houses are on a grid of 65 m. A report's 100 m therefore reach the eight houses around it.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import timedelta
from itertools import count, pairwise

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations import orders
from services.cases.contract.operations.rules import SetRules
from services.cases.contract.operations.urgent_orders import RegisterUrgentOrder
from services.chassis import clock
from services.notify.contract.operations import public_notices as notices
from services.notify.contract.operations.handling import RecordStep
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.operations.joining import JoinIncidents, PartIncident
from services.notify.contract.operations.reporting import WriteDownReport
from services.notify.contract.operations.subscriptions import SubscribeToAddress
from tests.storage.lives.town import UTILITY
from tests.support import seeded
from tests.support.attentive import SURE

WIDTH, HOUSES = 6, range(12)
NORTH, EAST = 0.000584, 0.001181
"""65 m in degrees."""
CLAIMS = {  # what the start of a message's title says of the address
    "Vannet er stengt": ("closure", True),
    "Vannet er tilbake": ("closure", False),
    "Stengingen": ("closure", False),
    "Kok vannet": ("advisory", True),
    "Vannet er trygt igjen": ("advisory", False),
    "Kokevarselet gjelder ikke": ("advisory", False),
}
KINDS = {
    "closure": ("acute_closure", "water_back"),
    "advisory": ("boil_water", "boil_water_lifted"),
}


def at_cell(row, column):
    return {"lat": round(60.39 + row * NORTH, 6), "lon": round(5.32 + column * EAST, 6)}


def position(house):
    return at_cell(*divmod(house, WIDTH))


def near(*reports):
    return {x for x in HOUSES for at in reports if abs(x % WIDTH - at % WIDTH) <= 1}


def squares(houses, margin=lambda: 0.3):
    """Draw around each house. With margins of over half a cell, the squares overlap."""
    corners = ((-1, -1), (-1, 1), (1, 1), (1, -1))
    return [
        [at_cell(row + y * margin(), column + x * margin()) for y, x in corners]
        for row, column in (divmod(house, WIDTH) for house in sorted(houses))
    ]


def inside(features):
    """Return the houses in a GeoJSON map, by counting the edges that a ray crosses."""

    def has(ring, lat, lon):
        edges = (edge for edge in pairwise(ring) if (edge[0][1] > lat) != (edge[1][1] > lat))
        return sum(lon < a + (lat - b) * (c - a) / (d - b) for (a, b), (c, d) in edges) % 2

    rings = [each["geometry"]["coordinates"][0] for each in features]
    return {x for x in HOUSES if any(has(ring, **position(x)) for ring in rings)}


@dataclass
class Report:
    reference: str
    house: int
    street: str
    is_shared: bool = False
    """Whether the water was shut off or announced for it after it was merged."""


@dataclass
class Disruption:
    """What has really happened, and the ids by which staff act on it."""

    kind: str
    name: str
    houses: set
    ended: set = field(default_factory=set)
    parts: dict = field(default_factory=dict)
    """The name of the ending that each house was last in."""
    is_on: bool = False
    matter: str = ""
    incident: str = ""
    shut_off: str = ""
    turn_on: str = ""
    reports: list = field(default_factory=list)

    @property
    def affected(self):
        return set() if self.is_on else self.houses - self.ended


class Night:
    def __init__(self, life, monkeypatch):
        self.life, self.portal, self.dice = life, life.town.portal, seeded.generator()
        self.all, self.last, self.is_late, self.parts = [], {}, False, 0
        self.notes = (f"Merknad {x}" for x in count())
        deliver = self.portal.deliver
        monkeypatch.setattr(
            self.portal, "deliver", lambda x: None if self.is_late and x == "cases" else deliver(x)
        )
        self.call(SetRules(decide_alone=["SAN"]))
        self.names, self.houses = (f"Felt{x}{y}" for x in "abcdefghij" for y in "abcdefghij"), {}
        for house in HOUSES:
            to = (
                {"mobile": f"+479990005{house // 2}"}
                if house % 2
                else {"email": f"{house}@hus.example"}
            )
            self.houses[next(iter(to.values()))] = house
            own = {"address": f"Hus {house}", **to, **position(house)}
            self.portal.call(SubscribeToAddress(utility=UTILITY, **own))
        self.portal.sql("notify", "UPDATE address_subscription SET confirmed_at = asked_at")

    def call(self, request):
        return self.life.call("staff", request)

    def some(self, houses, most):
        return set(self.dice.sample(sorted(houses), self.dice.randint(1, most)))

    def drawn(self, houses):
        return squares(houses, lambda: self.dice.uniform(0.2, 0.9))

    def publish(self, it, kind, houses, **more):
        content = {"kind": kind, "area": it.name, "shapes": self.drawn(houses)} | more
        self.release(it, self.call(notices.WritePublicNotice(**content)))

    def release(self, it, draft):
        """Publish a draft, after the model has been changed."""
        if not (it.is_on or draft.is_partial):
            assert self.shown(draft.notice_id).desk.subscribers == len(it.affected)
        on = {"notice_id": draft.notice_id, "version_token": draft.desk.version_token}
        self.call(notices.PublishPublicNotice(**on, alone_because="Ingen svarer", confirmed=SURE))
        it.matter = it.matter or draft.notice_id

    def shown(self, notice_id):
        """Return the draft, or the latest notice about the same disruption."""
        return self.call(notices.GetPublicNotice(utility=UTILITY, notice_id=notice_id)).items[0]

    def on_map(self, it):
        path = f"/api/v1/public-notices/{self.shown(it.matter).notice_id}/map"
        return inside(self.life.town.get("public", path).json()["features"])

    def follow(self, it, kind, houses, **more):
        latest = self.shown(it.matter)
        if more.get("correction") and latest.kind == "changed_time":  # its kind must remain
            kind, end = latest.kind, clock.now() + timedelta(hours=1)
            more |= {"starts_at": latest.starts_at, "ends_at": end}
        self.publish(it, kind, houses, follows=latest.notice_id, **more)

    def order(self, it, kind, **more):
        more |= {"place": it.name, "details": {"description": "Brudd", "on_site": "Ola"}}
        request = RegisterUrgentOrder(orgnr=self.life.case.firm.orgnr, kind=kind, **more)
        return self.call(request).order_id

    def report(self, it, house=None, street=""):
        """Report the disruption. A later report is merged into the first."""
        house, street = min(it.houses) if house is None else house, street or it.name
        place = {"address": street, **position(house)}
        request = WriteDownReport(place=place, description="Brudd", severity=2)
        it.reports.append(report := Report(self.call(request).reference, house, street))
        if it.incident:
            self.call(JoinIncidents(reference=report.reference, into=it.incident))
        it.incident = it.incident or report.reference
        return report

    def warn(self, it):
        self.release(it, self.call(notices.DraftIncidentNotice(reference=it.incident)))

    def step(self, it, step):
        self.call(RecordStep(reference=it.incident, step=step))

    # What can happen. Each action first changes the model.

    def begin(self):
        source = self.dice.choice(["advisory", "notice", "incident", "merged", "order", "both"])
        kind = "advisory" if source == "advisory" else "closure"
        self.all.append(it := Disruption(kind, next(self.names), self.some(HOUSES, 9)))
        if source == "merged":
            return self.begin_with_merged_reports(it)
        draft = {}
        if source in ("incident", "both"):
            self.report(it)
        if source in ("order", "both"):
            it.shut_off = self.order(it, "shut_off", incident=it.incident)
            self.call(orders.CompleteOrder(order_id=it.shut_off))
            [found] = self.call(notices.GetOrderNotice(order_id=it.shut_off)).items
            draft = {"notice_id": found.notice_id}
        elif it.incident:
            self.step(it, "shut_off")
            found = self.call(notices.DraftIncidentNotice(reference=it.incident))
            draft = {"notice_id": found.notice_id}
        return self.publish(it, KINDS[kind][0], it.houses, **draft)

    def begin_with_merged_reports(self, it):
        for street in (it.name, next(self.names), next(self.names)):
            self.report(it, self.dice.choice(HOUSES), street).is_shared = True
        it.houses = near(*(each.house for each in it.reports))
        it.name = ", ".join(each.street for each in it.reports)
        self.step(it, "shut_off")
        self.warn(it)

    def merge_and_extend(self, it):
        self.report(it, self.dice.choice(HOUSES), next(self.names))
        outside = [each.house for each in it.reports if each.house not in it.houses]
        assert self.call(GetIncident(reference=it.incident)).is_unannounced == bool(outside)
        if outside:
            it.houses |= near(*outside)
            it.name = ", ".join(
                [it.name, *(x.street for x in it.reports if x.street not in it.name)]
            )
            it.reports[-1].is_shared = True
            self.warn(it)

    def merge_draft_and_split(self, it):
        """Split a report off before the draft that extends the notice to it is published."""
        if all(each.house in it.houses for each in it.reports):
            report = self.report(it, self.dice.choice(HOUSES), next(self.names))
            draft = self.call(notices.DraftIncidentNotice(reference=it.incident))
            self.call(PartIncident(reference=it.reports.pop().reference))
            assert not self.call(GetIncident(reference=report.reference)).is_water_off
            if draft.published_at is None:
                self.release(it, self.shown(draft.notice_id))

    def splittable(self, it):
        """Return the merged reports that have no water, and that would not take every house."""
        shared = (x for x in it.reports[1:] if x.is_shared and x.house in it.affected)
        return [x for x in shared if it.affected - self.taken_by(x, it) and self.stays(it, x)]

    def stays(self, it, report):
        """Return whether the outage is sure to stay with the incident that the report leaves."""
        others = {x.house for x in it.reports if x is not report}
        return others - it.ended

    def with_water(self, it):
        return [x for x in it.reports[1:] if x.house in it.ended and self.stays(it, x)]

    def split_with_water(self, it):
        it.reports.remove(report := self.dice.choice(self.with_water(it)))
        self.call(PartIncident(reference=report.reference))
        assert not self.call(GetIncident(reference=report.reference)).is_water_off

    def taken_by(self, report, it):
        return near(report.house) - near(*(x.house for x in it.reports if x is not report))

    def split(self, it):
        report = self.dice.choice(self.splittable(it))
        part = Disruption("closure", report.street, it.affected & near(report.house))
        part.incident, part.reports = report.reference, [report]
        self.all.append(part)
        it.houses -= self.taken_by(report, it)
        it.ended &= it.houses
        it.reports.remove(report)
        if report.house not in [each.house for each in it.reports]:  # or else the area remains
            it.name = ", ".join(each for each in it.name.split(", ") if each != report.street)
        self.call(PartIncident(reference=report.reference))
        [notice] = self.call(GetIncident(reference=report.reference)).notices
        part.matter = notice.notice_id

    def end_part(self, it):
        part, self.parts = self.some(it.affected, len(it.affected) - 1), self.parts + 1
        it.ended |= part
        it.parts |= dict.fromkeys(part, f"Del {self.parts}")
        shapes = self.drawn(part | (self.some(HOUSES, 6) - it.affected))
        ending = {"kind": KINDS[it.kind][1], "area": f"Del {self.parts}", "extent": "part"}
        latest = self.shown(it.matter).notice_id
        draft = self.call(notices.WritePublicNotice(**ending, shapes=shapes, follows=latest))
        assert self.shown(draft.notice_id).desk.subscribers == len(part)
        self.release(it, draft)

    def correct(self, it):
        """Draw the area in force. The portal says which endings the margins left untouched."""
        drawn, ended = self.some(HOUSES, 9), it.ended
        it.houses, it.ended = drawn, set()
        self.follow(it, KINDS[it.kind][0], drawn, correction=True)
        remaining = self.shown(it.matter).desk.ended_parts
        it.ended = {x for x in ended - drawn if it.parts[x] in remaining}
        it.houses = drawn | it.ended

    def correct_only_the_note(self, it):
        latest = self.shown(it.matter)
        content = {"kind": latest.kind, "area": it.name, "note": {"nb": next(self.notes)}}
        request = notices.WritePublicNotice(**content, follows=latest.notice_id, correction=True)
        self.release(it, self.call(request))

    def undo_parts(self, it):
        it.ended = set()
        as_in_the_form = {"shapes": self.shown(it.matter).shapes, "extent": "whole"}
        self.follow(it, KINDS[it.kind][0], (), correction=True, **as_in_the_form)

    def estimate_an_end_that_passes(self, it):
        times = {"starts_at": clock.now(), "ends_at": clock.now() + timedelta(seconds=20)}
        self.follow(it, "changed_time", (), shapes=self.shown(it.matter).shapes, **times)
        self.portal.set_clock(times["ends_at"])

    def end_by_notice(self, it):
        it.is_on = True
        self.follow(it, KINDS[it.kind][1], (), shapes=self.shown(it.matter).shapes)
        if len(it.houses) > 1:  # the ending cannot be corrected to a part
            with pytest.raises(RemoteRefusal, match="InvalidRequest"):
                self.follow(it, KINDS[it.kind][1], {min(it.houses)}, correction=True)

    def end_by_step(self, it):
        it.is_on = True
        self.step(it, "turn_on")

    def end_by_order(self, it):
        it.is_on = True
        it.turn_on = it.turn_on or self.order(it, "turn_on", shut_off_id=it.shut_off)
        self.call(orders.CompleteOrder(order_id=it.turn_on))

    def undo_turn_on(self, it):
        it.is_on, it.ended = False, set()
        self.call(orders.ReopenOrder(order_id=it.turn_on))

    def undo_shut_off(self, it):
        it.is_on = True
        self.call(orders.ReopenOrder(order_id=it.shut_off))
        it.shut_off = it.incident = ""

    def shut_off_again(self, it):
        it.is_on, it.ended = False, set()
        self.step(it, "shut_off")

    def turn_on_and_off_before_the_crews_report_arrives(self, it):
        self.is_late = True
        self.end_by_order(it)
        self.end_by_step(it)
        self.shut_off_again(it)
        self.is_late = False
        self.portal.deliver("cases")
        it.shut_off = it.turn_on = ""

    def actions(self, it):
        if it.is_on:
            return [self.shut_off_again] * bool(it.incident and not it.shut_off) + [
                self.undo_turn_on
            ] * bool(it.turn_on)
        return [
            *(self.correct, self.correct_only_the_note, self.end_by_notice),
            *[self.merge_draft_and_split] * bool(it.incident and not it.ended),
            *[self.end_part] * 3 * (len(it.affected) > 1),
            *[self.undo_parts] * bool(it.ended),
            *[self.end_by_step, self.estimate_an_end_that_passes] * bool(it.incident),
            *[self.merge_and_extend] * 2 * bool(it.incident),
            *[self.split] * 4 * bool(it.incident and self.splittable(it)),
            *[self.split_with_water] * 4 * bool(it.incident and self.with_water(it)),
            *[self.end_by_order] * 2 * bool(it.shut_off),
            *[self.undo_shut_off] * bool(it.shut_off and not it.turn_on),
            *[self.turn_on_and_off_before_the_crews_report_arrives]
            * bool(it.shut_off and it.incident),
        ]

    def play(self):
        choices = [(action, it) for it in self.all for action in self.actions(it)]
        if not choices or self.dice.random() < 0.2:
            return self.begin()
        action, it = self.dice.choice(choices)
        print(action.__name__, it)  # noqa: T201 - shown when the test fails
        return action(it)

    def check_pages(self):
        names = {each.name for each in self.all if not each.is_on}
        assert {each.area for each in self.call(notices.ListOutages()).items} == names
        for path, who in [("/", "public"), ("/gjelder-na", "staff"), ("/hendelser", "staff")]:
            shown = self.life.town.shown(path, who)
            titles = ("Vannet er stengt", "Kok vannet", "Stengt vann", "Kokevarsel")
            listed = {x.name for x in self.all for start in titles if f"{start}: {x.name}" in shown}
            assert listed == names, path
        left_off = {x.order_id for x in self.call(orders.ListOrders(water_off=True)).items}
        for it in self.all:
            if not it.is_on:
                assert self.on_map(it) == it.affected, it
            if it.incident:
                assert self.call(GetIncident(reference=it.incident)).is_water_off != it.is_on
            if it.shut_off:
                assert (it.shut_off in left_off) == (not it.is_on and not it.turn_on)

    def check_subscribers(self):
        def is_affected(house, kind):
            return any(house in each.affected for each in self.all if each.kind == kind)

        for recipient, values in self.new_alerts():
            house, title = self.houses[recipient], values["title"].removeprefix("Rettet: ")
            [(kind, claim)] = [x for start, x in CLAIMS.items() if title.startswith(start)]
            self.last[house, kind] = claim
            if not claim and kind == "closure":
                must_boil = "Kokevarselet gjelder fortsatt" in values["lead"]
                assert must_boil == is_affected(house, "advisory")
        for key in ((house, kind) for house in HOUSES for kind in KINDS):
            assert self.last.get(key, False) == is_affected(*key), key

    def new_alerts(self):
        while self.portal.sweep("alert_subscribers"):
            yield from (
                row[1:]
                for row in sorted(
                    self.portal.sql(
                        "notify",
                        """UPDATE delivery SET execute_after = NULL, state = 'accepted'
                        WHERE message = 'public_notice_alert' AND state = 'waiting'
                        RETURNING id, recipient, "values" """,
                    )
                )
            )
