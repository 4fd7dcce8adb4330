"""Overlapping outages and advisories, against a model of docs/behaviour/outages.md."""

from __future__ import annotations

import os
from datetime import timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations import orders
from services.chassis import clock
from services.notify.contract.operations import public_notices as notices
from services.notify.contract.operations.handling import RecordStep
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.operations.joining import JoinIncidents, PartIncident
from services.notify.contract.operations.reporting import FollowReport, WriteDownReport
from services.notify.contract.types.public_notices import Corner
from tests.storage.lives.night import HOUSES, Disruption, Night, near, position, squares
from tests.storage.lives.town import UTILITY
from tests.support.attentive import sure


@pytest.mark.parametrize("number", range(int(os.environ.get("LIVES", "6"))))
def test_every_page_agrees_and_each_last_message_is_true(life, monkeypatch, number):
    del number  # the test's id seeds the generator
    night = Night(life, monkeypatch)
    for _ in range(22):
        night.play()
        night.check_pages()
        night.check_subscribers()


def test_an_advisory_is_extended_to_a_house_that_a_lifting_was_drawn_over(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("advisory", "Gata", {0, 1})
    night.all = [it]
    night.publish(it, "boil_water", it.houses)
    night.check_subscribers()
    with pytest.raises(RemoteRefusal) as refusal:
        night.follow(it, "boil_water_lifted", {3}, area="Utenfor", extent="part")
    assert [each.code for each in refusal.value.errors] == ["drawn_outside"]
    lifting = {"kind": "boil_water_lifted", "area": "Øvre", "shapes": squares({1, 2})}
    draft = night.call(notices.WritePublicNotice(**lifting, follows=it.matter))
    assert night.shown(draft.notice_id).desk.subscribers == 1
    it.ended = {1}
    night.release(it, draft)
    night.check_subscribers()
    it.houses = {0, 1, 2}
    night.follow(it, "boil_water", it.affected, correction=True)
    night.check_subscribers()


def test_the_heading_and_the_map_leave_out_a_street_until_its_lifting_is_undone(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("advisory", "Øvre og Nedre", {0, 1, 4})
    night.all = [it]
    night.publish(it, "boil_water", it.houses)
    night.check_subscribers()
    night.follow(it, "boil_water_lifted", {4, 5}, area="Nedre", extent="part")
    assert [values["title"] for _, values in night.new_alerts()] == ["Vannet er trygt igjen: Nedre"]
    it.name, it.ended = "Øvre", {4}
    night.check_pages()
    assert night.shown(it.matter).title["nb"] == "Kok vannet: Øvre"
    night.undo_parts(it)
    it.name = "Øvre og Nedre"
    night.check_pages()


@pytest.mark.parametrize("extent", ["whole", None])
def test_an_ending_with_a_narrower_name_does_not_end_all_unasked(life, monkeypatch, extent):
    night, it = Night(life, monkeypatch), Disruption("advisory", "Gata", {0, 1})
    night.publish(it, "boil_water", it.houses)
    as_in_the_form = {"shapes": night.shown(it.matter).shapes, "extent": extent}
    with pytest.raises(RemoteRefusal) as refusal:
        night.follow(it, "boil_water_lifted", (), area="Gata 7-9", **as_in_the_form)
    assert [each.code for each in refusal.value.errors] == ["ends_whole_area"]


def test_a_draft_that_a_colleague_has_overtaken_is_no_longer_a_task(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("advisory", "Gata", {0})
    night.publish(it, "boil_water", it.houses)
    lifting = notices.WritePublicNotice(kind="boil_water_lifted", area="Gata", follows=it.matter)
    draft = night.call(lifting)
    assert draft.title["nb"] in life.town.shown("/hendelser", "staff")
    night.correct(it)
    assert draft.title["nb"] not in life.town.shown("/hendelser", "staff")
    assert "Publiser nå" not in life.town.shown(f"/driftsmeldinger/{draft.notice_id}", "staff")


def test_the_preview_has_the_sms_that_is_sent_and_the_time_that_it_takes(life, monkeypatch):
    night, leak = Night(life, monkeypatch), Disruption("closure", "Gata", {1})
    night.publish(Disruption("advisory", "Åsen", {1}), "boil_water", {1})
    night.publish(leak, "acute_closure", {1})
    ending = notices.WritePublicNotice(kind="water_back", area="Gata", follows=leak.matter)
    page = life.town.shown(f"/driftsmeldinger/{night.call(ending).notice_id}", "staff")
    assert "Kokevarselet gjelder fortsatt: Åsen" in page.partition("SMS til innbyggerne")[2]
    assert "Utsendingen tar omtrent 1 min." in page


def test_an_advisory_stays_on_the_front_page_after_any_number_of_notices(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("advisory", "Gata", {0})
    night.publish(it, "boil_water", it.houses)
    monkeypatch.setattr("gateway.features.home.front_page.NOTICES_PER_CALL", 8)
    for day in range(1, 22):
        start = clock.now() + timedelta(days=day)
        times = {"starts_at": start, "ends_at": start + timedelta(hours=2)}
        night.publish(Disruption("closure", f"Vei {day}", {1}), "planned_closure", {1}, **times)
    for path, who in [("/", "public"), ("/gjelder-na", "staff")]:
        assert "Kok vannet: Gata" in life.town.shown(path, who), path


def test_each_message_names_its_address_to_one_who_follows_several(life, monkeypatch):
    night = Night(life, monkeypatch)
    first, second = (Disruption("closure", "Gata", houses) for houses in ({0, 1}, {1, 2}))
    for it in (first, second):
        night.publish(it, "acute_closure", it.houses)
    night.portal.sql(
        "notify",
        """UPDATE address_subscription SET (mobile, recipient_key) =
        (SELECT mobile, recipient_key FROM address_subscription WHERE email = '' LIMIT 1),
        email = '' """,
    )
    assert len(list(night.new_alerts())) == 2
    night.end_by_notice(first)

    sent = {x["title"]: x["lead"].partition(".")[0] for _, x in night.new_alerts()}
    assert sent == {
        "Vannet er tilbake: Gata": "Gjelder Hus 0",
        "Vannet er stengt: Gata": "Gjelder Hus 1",
    }


@pytest.mark.parametrize("is_drafted", [False, True])
def test_an_outage_is_named_after_the_incidents_corrected_address(life, monkeypatch, is_drafted):
    night, it = Night(life, monkeypatch), Disruption("closure", "Feilgata 1", {0})
    night.report(it)
    night.step(it, "shut_off")
    draft = notices.DraftIncidentNotice(reference=it.incident)
    if is_drafted:
        night.call(draft)
    place = {"address": "Rettgata 4", **position(3)}
    night.call(WriteDownReport(reference=it.incident, place=place, description="Brudd", severity=2))

    assert [each.area for each in night.call(notices.ListOutages()).items] == ["Rettgata"]
    found = night.call(draft)
    assert found.title["nb"] == "Vannet er stengt: Rettgata"
    assert found.shapes[0][0].lon == pytest.approx(position(3)["lon"])


def test_the_area_covers_every_merged_report_however_many(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("closure", "Gata", set(HOUSES))
    for house in (0, 1, 2, 3, 6, 7, 8, 9):
        night.report(it, house)
    for house in (-1, -2, 5):  # the first two are south of the grid
        night.report(it, house)
    night.step(it, "shut_off")
    assert len(night.call(notices.DraftIncidentNotice(reference=it.incident)).shapes) == 11
    night.warn(it)


def typed(night, it, address):
    """Add a report without a position, and return its reference."""
    request = WriteDownReport(place={"address": address}, description="Brudd", severity=2)
    reference = night.call(request).reference
    if it.incident:
        night.call(JoinIncidents(reference=reference, into=it.incident))
    it.incident = it.incident or reference
    return reference


def test_typed_addresses_are_looked_up_and_staff_are_asked_about_the_rest(life, monkeypatch):
    async def register(_request, _caller, address):
        return Corner(**position(int(address[-1]))) if address[-1].isdigit() else None

    monkeypatch.setattr("gateway.features.incidents.operator.incident.locate", register)
    night, it = Night(life, monkeypatch), Disruption("closure", "Gata", near(0, 5))
    for address in ("Gata 0", "Gata 5", "Gata ved brua"):
        typed(night, it, address)
    night.step(it, "shut_off")
    life.town.post(f"/hendelser/{it.incident}/varsle", {})
    draft = night.call(notices.DraftIncidentNotice(reference=it.incident))
    with pytest.raises(RemoteRefusal) as refusal:
        night.call(notices.PublishPublicNotice(notice_id=draft.notice_id))
    [asked] = refusal.value.errors
    assert (asked.code, asked.facts["places"]) == ("reports_without_position", "Gata ved brua")
    night.release(it, draft)
    assert night.on_map(it) == near(0, 5)


def test_a_merge_does_not_hide_a_shut_off_that_nobody_was_warned_of(life, monkeypatch):
    night = Night(life, monkeypatch)
    first, second = Disruption("closure", "Nedre", near(0)), Disruption("closure", "Øvre", {5})
    for it in (first, second):
        night.report(it)
        night.step(it, "shut_off")
    night.warn(first)
    night.call(JoinIncidents(reference=second.incident, into=first.incident))
    assert night.call(GetIncident(reference=first.incident)).is_unannounced
    progress = night.call(FollowReport(reference=second.incident))
    assert progress.acknowledged_at >= progress.reported_at


@pytest.mark.parametrize("first_on", [0, 1])
@pytest.mark.parametrize("is_published", [True, False])
def test_a_split_takes_its_part_and_its_warning_along(life, monkeypatch, first_on, is_published):
    night, both = Night(life, monkeypatch), Disruption("closure", "Nedre, Øvre", near(0, 5))
    reports = night.report(both, 0, "Nedre"), night.report(both, 5, "Øvre")
    night.step(both, "shut_off")
    draft = night.call(notices.DraftIncidentNotice(reference=both.incident))
    if is_published:
        night.all = [both]
        night.release(both, draft)
        night.check_subscribers()
    night.call(PartIncident(reference=reports[1].reference))
    night.all = [
        Disruption("closure", x.street, near(x.house), incident=x.reference) for x in reports
    ]
    if not is_published:
        night.release(night.all[0], night.shown(draft.notice_id))
        night.warn(night.all[1])
    for it in night.all:
        it.matter = night.call(GetIncident(reference=it.incident)).notices[0].notice_id
    night.check_subscribers()
    for it in (night.all[first_on], night.all[1 - first_on]):
        night.end_by_step(it)
        night.check_pages()
        night.check_subscribers()


def test_after_a_split_without_a_position_the_water_is_back_when_both_say_so(life, monkeypatch):
    night, first = Night(life, monkeypatch), Disruption("closure", "Nedre", near(0))
    night.report(first)
    second = Disruption("closure", "Øvre", near(0), incident=typed(night, first, "Øvre"))
    night.step(first, "shut_off")
    night.warn(first)
    night.call(PartIncident(reference=second.incident))
    night.all = [first, second]
    night.check_subscribers()
    for it in night.all:
        night.end_by_step(it)
        night.check_subscribers()


@pytest.mark.parametrize(
    ("steps", "is_off"),
    [
        ([("shut_off", 50), ("turn_on", 20)], False),
        ([("shut_off", 50), ("turn_on", 40), ("shut_off", 30)], True),
        ([("shut_off", 10), ("turn_on", 20)], True),
        ([("shut_off", 50), ("turn_on", 10), ("shut_off", 20)], False),
    ],
)
def test_a_step_that_waited_offline_keeps_its_time(life, monkeypatch, steps, is_off):
    night, it = Night(life, monkeypatch), Disruption("closure", "Gata", {0})
    night.report(it)
    it.shut_off = night.order(it, "shut_off", incident=it.incident)
    night.portal.set_clock(now := clock.now() + timedelta(hours=1))
    for step, minutes in steps:
        night.call(RecordStep(reference=it.incident, step=step, waited=60 * minutes))

    incident = night.call(GetIncident(reference=it.incident))
    logged = [(x.kind, round((now - x.at) / timedelta(minutes=1))) for x in incident.log]
    assert [x for x in logged if x[0] in dict(steps)] == sorted(steps, key=lambda x: -x[1])
    assert (incident.is_water_off, incident.state == "water_off") == (is_off, is_off)
    left_off = night.call(orders.ListOrders(water_off=True)).items
    assert it.shut_off not in [each.order_id for each in left_off] or is_off


def test_steps_that_waited_retain_their_order_if_the_first_request_was_slow(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("closure", "Gata", {0})
    night.report(it)
    night.portal.set_clock(clock.now() + timedelta(hours=1))
    for step, seconds in (("arrive", 600), ("shut_off", 605)):
        incident = night.call(RecordStep(reference=it.incident, step=step, waited=seconds))
    assert incident.state == "water_off"


def test_a_second_shut_off_has_neither_the_first_ones_estimate_nor_its_note(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("closure", "Gata", {0})
    night.report(it)
    night.step(it, "shut_off")
    draft = night.call(notices.DraftIncidentNotice(reference=it.incident))
    said = {"ends_at": clock.now() + timedelta(hours=2), "note": {"nb": "Siste skjøt"}}
    night.publish(it, "acute_closure", it.houses, notice_id=draft.notice_id, **said)
    night.end_by_step(it)
    night.shut_off_again(it)

    latest = night.call(notices.GetPublicNotice(utility=UTILITY, notice_id=it.matter)).items[0]
    assert (latest.kind, latest.ends_at, latest.note) == ("acute_closure", None, {})


def lifted_in_nedre(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("advisory", "Øvre, Nedre", {0, 4})
    night.all = [it]
    night.publish(it, "boil_water", it.houses, note={"nb": "Prøver tas"})
    night.check_subscribers()
    it.ended = {4}
    night.follow(it, "boil_water_lifted", {4}, area="Nedre", extent="part")
    night.check_subscribers()
    return night, it


@pytest.mark.parametrize(
    ("name", "drawn", "extent", "is_asked", "heading", "warned"),
    [
        ("Øvre, Nedre", {0, 4}, None, True, "Øvre, Nedre", {0, 4}),
        ("Øvre, Nedre", {0}, None, True, "Øvre, Nedre", {0, 4}),
        ("Øvre, Ny", {0, 2}, "whole", False, "Øvre, Ny, Nedre", {0, 2, 4}),
        ("Øvre, Ny", {0, 2}, None, False, "Øvre, Ny", {0, 2}),
    ],
)
def test_a_correction_applies_where_it_is_drawn_or_named(  # noqa: PLR0917 - the table's columns
    life, monkeypatch, name, drawn, extent, is_asked, heading, warned
):
    night, it = lifted_in_nedre(life, monkeypatch)
    content = {"kind": "boil_water", "area": name, "shapes": squares(drawn), "extent": extent}
    latest = night.shown(it.matter).notice_id
    draft = night.call(notices.WritePublicNotice(**content, follows=latest, correction=True))
    if is_asked:
        with pytest.raises(RemoteRefusal) as refusal:
            night.call(notices.PublishPublicNotice(notice_id=draft.notice_id, alone_because="Natt"))
        assert [x.code for x in refusal.value.errors] == ["covers_ended_part"]
    it.name, it.houses, it.ended = heading, warned, set()
    night.release(it, draft)

    assert night.on_map(it) == warned
    assert night.shown(it.matter).desk.ended_parts == ([] if 4 in warned else ["Nedre"])
    titles = {night.houses[to]: values["title"] for to, values in night.new_alerts()}
    for house in warned - {0}:
        assert titles[house] == f"{'Rettet: ' * (house == 4)}Kok vannet: {heading}"


@pytest.mark.parametrize(
    ("area", "heading"), [("Alt", "Les dette før du går videre"), ("", "Noen av feltene må rettes")]
)
def test_a_question_is_not_shown_as_an_error(life, monkeypatch, area, heading):
    night, it = Night(life, monkeypatch), Disruption("closure", "Gata", {0})
    night.publish(it, "acute_closure", it.houses)
    path = f"/driftsmeldinger/ny?etter={it.matter}&slag=water_back"
    assert f"<h2>{heading}" in life.town.post(path, {"kind": "water_back", "area": area}).text


def test_a_correction_retains_what_it_omits(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("closure", "Gata", {0})
    said = {"ends_at": clock.now() + timedelta(hours=2), "note": {"nb": "Siste skjøt"}}
    night.publish(it, "acute_closure", it.houses, **said)
    first, content = night.shown(it.matter), {"kind": "acute_closure", "area": "Veien"}
    night.release(
        it, night.call(notices.WritePublicNotice(**content, follows=it.matter, correction=True))
    )
    fields = {"shapes", "starts_at", "ends_at", "note"}
    assert night.shown(it.matter).model_dump(include=fields) == first.model_dump(include=fields)


def test_an_ending_gets_the_name_that_the_question_gave(life, monkeypatch):
    night, it = lifted_in_nedre(life, monkeypatch)
    latest = night.shown(it.matter).notice_id
    lifting = notices.WritePublicNotice(kind="boil_water_lifted", area="Alt", follows=latest)
    with pytest.raises(RemoteRefusal) as refusal:
        night.call(lifting)
    assert night.call(sure(lifting)).area == refusal.value.errors[0].facts["area"]


@pytest.mark.parametrize("back", [0, 1])
def test_a_split_leaves_no_outage_with_a_report_whose_water_is_back(life, monkeypatch, back):
    night, both = Night(life, monkeypatch), Disruption("closure", "Nedre, Øvre", near(0, 5))
    reports = [night.report(both, 0, "Nedre"), night.report(both, 5, "Øvre")]
    night.all = [both]
    night.step(both, "shut_off")
    night.warn(both)
    night.check_subscribers()
    wet, dry = reports[back], reports[1 - back]
    both.ended = near(wet.house)
    around = squares({wet.house}, lambda: 2.4)
    night.follow(both, "water_back", (), shapes=around, area=wet.street, extent="part")
    night.check_subscribers()
    night.call(PartIncident(reference=reports[1].reference))

    found = night.call(GetIncident(reference=wet.reference))
    assert (found.is_water_off, found.is_unannounced) == (False, False)
    assert found.state != "water_off"
    [notice] = night.call(GetIncident(reference=dry.reference)).notices
    rest = Disruption("closure", dry.street, near(dry.house), incident=dry.reference)
    rest.matter, night.all = notice.notice_id, [rest]
    asked = night.call(notices.DraftIncidentNotice(reference=dry.reference))
    assert asked.notice_id == notice.notice_id
    night.check_pages()
    night.end_by_step(rest)
    night.check_subscribers()
    assert night.call(notices.ListOutages()).items == []


def test_a_split_takes_its_report_out_of_the_draft_that_extends_a_notice(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("closure", "Nedre", near(0))
    night.all = [it]
    night.report(it)
    night.step(it, "shut_off")
    night.warn(it)
    other = night.report(it, 5, "Øvre")
    draft = night.call(notices.DraftIncidentNotice(reference=it.incident))
    night.call(PartIncident(reference=other.reference))
    on = {"notice_id": draft.notice_id, "version_token": draft.desk.version_token}
    with pytest.raises(RemoteRefusal, match="Outdated"):
        night.call(notices.PublishPublicNotice(**on))
    night.release(it, night.shown(draft.notice_id))
    night.check_pages()
    night.check_subscribers()


@pytest.mark.parametrize("is_announced", [True, False])
def test_merged_shut_offs_are_each_announced_around_their_reports(life, monkeypatch, is_announced):
    night = Night(life, monkeypatch)
    night.all = [Disruption("closure", "Nedre", near(0)), Disruption("closure", "Øvre", near(5))]
    first, second = night.all
    for it, house in ((first, 0), (second, 5)):
        night.report(it, house)
        night.step(it, "shut_off")
    if is_announced:
        night.warn(first)
    night.call(JoinIncidents(reference=second.incident, into=first.incident))
    for it in night.all[is_announced:]:
        night.warn(it)
    assert [night.on_map(it) for it in night.all] == [near(0), near(5)]
    night.check_pages()


def test_the_front_page_drops_an_ending_when_its_area_is_warned_again(life, monkeypatch):
    night, it = Night(life, monkeypatch), Disruption("advisory", "Gata", {0})
    night.publish(it, "boil_water", (), shapes=squares({0}))
    night.end_by_notice(it)
    assert "Vannet er trygt igjen" in life.town.shown("/", "public")
    night.publish(Disruption("advisory", "Gata", {0}), "boil_water", (), shapes=squares({0}))
    assert "Vannet er trygt igjen" not in life.town.shown("/", "public")


def alerts_to(night, house):
    return [
        f"{x['title']}. {x['lead']}" for to, x in night.new_alerts() if night.houses[to] == house
    ]


def announced_burst(night, house, street):
    night.all.append(it := Disruption("closure", street, near(house)))
    night.report(it, house)
    night.step(it, "shut_off")
    night.warn(it)
    return it


def test_a_plan_that_is_cancelled_during_a_burst_is_said_to_be(life, monkeypatch):
    night, plan = Night(life, monkeypatch), Disruption("closure", "Gata", {0})
    start = clock.now() + timedelta(days=3)
    night.publish(plan, "planned_closure", {0}, starts_at=start, ends_at=start + timedelta(hours=4))
    announced_burst(night, 0, "Veien")
    alerts_to(night, 0)

    cancellation = {"kind": "closure_cancelled", "area": "Gata", "follows": plan.matter}
    night.release(plan, night.call(notices.WritePublicNotice(**cancellation)))

    [alert] = alerts_to(night, 0)
    assert alert.startswith("Stengingen er avlyst: Gata")
    assert "gjelder ikke den andre stengingen (Veien)" in alert


def test_a_lifting_says_where_in_its_area_the_water_must_still_be_boiled(life, monkeypatch):
    night = Night(life, monkeypatch)
    both, one = Disruption("advisory", "Øvre, Nedre", {0, 4}), Disruption("advisory", "Nedre", {4})
    for it in (both, one):
        night.publish(it, "boil_water", it.houses)
    alerts_to(night, 0)

    night.end_by_notice(both)

    [alert] = alerts_to(night, 0)
    assert "Kokevarselet gjelder fortsatt: Nedre" in alert


def test_a_report_that_is_moved_out_of_the_area_extends_the_notice(life, monkeypatch):
    night = Night(life, monkeypatch)
    it = announced_burst(night, 0, "Nedre")
    place = {"address": "Øvre 2", **position(5)}

    night.call(WriteDownReport(reference=it.incident, place=place, description="Brudd", severity=2))

    assert night.call(GetIncident(reference=it.incident)).is_unannounced
    it.name, it.houses = "Nedre, Øvre", near(0, 5)
    night.warn(it)
    night.check_subscribers()


def test_an_extension_does_not_name_a_street_that_has_its_own_notice(life, monkeypatch):
    night = Night(life, monkeypatch)
    first, second = announced_burst(night, 0, "Nedre"), announced_burst(night, 5, "Øvre")
    night.call(JoinIncidents(reference=second.incident, into=first.incident))
    night.report(first, 3, "Midtre")

    draft = night.call(notices.DraftIncidentNotice(reference=first.incident))

    assert draft.area == "Nedre, Midtre"


def test_an_outage_follows_the_split_report_that_still_has_no_water(life, monkeypatch):
    night, both = Night(life, monkeypatch), Disruption("closure", "Nedre, Øvre", near(0, 5))
    wet, dry = night.report(both, 0, "Nedre"), night.report(both, 5, "Øvre")
    night.step(both, "shut_off")
    night.warn(both)
    night.follow(both, "water_back", {0}, area="Nedre", extent="part")  # a part of its circle

    night.call(PartIncident(reference=dry.reference))

    listed = [(x.area, x.incident) for x in night.call(notices.ListOutages()).items]
    assert listed == [("Øvre", dry.reference)]
    assert not night.call(GetIncident(reference=wet.reference)).is_water_off
