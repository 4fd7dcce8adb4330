"""A shut-off order drafts its public notice, and the published notice follows the order."""

from __future__ import annotations

from itertools import permutations
from typing import Any

import pytest
from sqlalchemy import Engine
from sqlalchemy.event import listen, remove

from services.cases.contract.events.orders import Outage
from services.chassis.messages import InvalidRequest
from services.notify.contract.operations.public_notices import (
    DiscardPublicNotice,
    GetOrderNotice,
    GetPublicNotice,
    ListPublicNotices,
    WritePublicNotice,
)
from services.notify.contract.types.public_notices import PublicNoticeView
from tests.storage.notify.case_events import FIRM_EMAIL
from tests.storage.notify.driver import UTILITY, Driver, staff
from tests.storage.notify.public_notices.residents import (
    LATEST_FACTS,
    at,
    changed,
    notices,
    set_time,
    subscribe,
    texts,
)
from tests.storage.notify.public_notices.test_public_notices import (
    NEIGHBOUR,
    SONJA,
    publish,
    release,
    shown,
    write_and_publish,
)


@pytest.fixture
def drafted(known: Driver) -> Driver:
    """Monday noon, with a subscriber and an accepted shut-off."""
    set_time(known, at(3, 12))
    subscribe(known)
    known.consume(changed(10))
    return known


@pytest.fixture
def announced(drafted: Driver) -> Driver:
    """The same, after the notice was published and sent."""
    publish(drafted, notices(drafted)[0], SONJA)
    assert len(texts(drafted)) == 1
    return drafted


def edit(driver: Driver, **own: Any) -> PublicNoticeView:
    """Edit the order's draft."""
    (draft,) = notices(driver)
    kept = draft.model_dump(include={"notice_id", "kind", "area", "shapes", "starts_at", "ends_at"})
    return driver.request(WritePublicNotice(**{**kept, **own}), SONJA)


def test_accepted_order_drafts_a_notice_that_only_staff_see(drafted: Driver) -> None:
    (draft,) = notices(drafted)
    assert (draft.starts_at, draft.ends_at) == (at(6, 8), None)
    assert draft.title["nb"] == "Vannet blir stengt: Storgata"
    assert set(draft.lead) == {"nb", "nn", "en"}
    assert shown(drafted) == texts(drafted) == []
    request = GetPublicNotice(utility=UTILITY, notice_id=draft.notice_id)
    driver = drafted.request(request, SONJA).items[0].desk
    assert driver
    assert (driver.order_id, driver.subscribers) == ("order-1", 1)
    of_order = GetOrderNotice(order_id="order-1")
    assert drafted.request(of_order, NEIGHBOUR).items == []
    assert drafted.refused(of_order, staff("caseworker")) == "RoleMissing"


def test_urgent_order_without_time_or_position_drafts_an_acute_notice(known: Driver) -> None:
    known.consume(changed(1, "requested"))
    assert notices(known) == []
    known.consume(changed(2, starts_at=None, lat=None, lon=None))
    (draft,) = notices(known)
    assert (draft.kind, draft.shapes, draft.ends_at) == ("acute_closure", [], None)
    assert draft.lead["nb"].startswith("Vi stengte vannet")  # also true of one done early


def test_move_retains_what_staff_wrote(drafted: Driver) -> None:
    note = {"nb": "Vanntank ved skolen."}
    previewed = edit(drafted, area="Storgata og Torget", note=note, ends_at=at(6, 15))
    drafted.consume(changed(11, starts_at=at(6, 9)))
    assert drafted.refused(release(previewed), SONJA) == "Outdated"
    first = publish(drafted, notices(drafted)[0], SONJA)
    assert (first.starts_at, first.ends_at) == (at(6, 9), at(6, 15))
    texts(drafted)
    drafted.consume(changed(12, starts_at=at(10, 10)))
    (moved,) = notices(drafted)
    assert (moved.kind, moved.starts_at, moved.ends_at) == ("changed_time", at(10, 10), None)
    assert (moved.area, moved.note, moved.shapes) == (first.area, note, first.shapes)
    (text,) = texts(drafted)
    assert "mandag 10. mars" in text
    assert [to for to, _ in drafted.post.mails] == [FIRM_EMAIL] * 2


def test_edited_draft_waits_for_a_postponed_order(drafted: Driver) -> None:
    edited = edit(drafted, area="Torget")
    drafted.consume(changed(11, "postponed"))
    assert drafted.refused(release(edited), SONJA) == "ShutOffNotConfirmed"
    drafted.consume(changed(12, starts_at=at(7, 8)))
    assert [(each.area, each.starts_at) for each in notices(drafted)] == [("Torget", at(7, 8))]
    drafted.consume(changed(13, "cancelled"))
    assert shown(drafted, "drafts", SONJA) == texts(drafted) == []
    assert drafted.audit_log("public_notice") == [
        ("public_notice_written", {"kind": "planned_closure", "area": "Storgata"}),
        ("public_notice_written", {"kind": "planned_closure", "area": "Torget"}),
        ("public_notice_discarded", {"kind": "planned_closure"}),
    ]


def test_discarded_draft_returns_only_with_a_new_time(drafted: Driver) -> None:
    drafted.request(DiscardPublicNotice(notice_id=notices(drafted)[0].notice_id), SONJA)
    drafted.consume(changed(11, ends_at=at(6, 14), end_confirmed=True))
    assert notices(drafted) == []
    drafted.consume(changed(12, starts_at=at(7, 8)))
    assert shown(drafted, "drafts", SONJA) == ["planned_closure"]


def test_notice_that_staff_ended_is_not_revived(announced: Driver) -> None:
    follows = notices(announced)[0].notice_id
    write_and_publish(
        announced, WritePublicNotice(follows=follows, kind="closure_cancelled", area="Storgata")
    )
    assert len(texts(announced)) == 1, "the follow-up has no shapes, and uses the earlier ones"
    announced.consume(changed(11, starts_at=at(7, 8)))
    assert shown(announced) == ["closure_cancelled"]
    assert shown(announced, "drafts", SONJA) == ["planned_closure"]


def test_order_never_ends_a_boil_water_notice(drafted: Driver) -> None:
    publish(drafted, edit(drafted, kind="boil_water"))
    drafted.consume(changed(11, "restored"))
    assert shown(drafted) == ["boil_water"]


def test_postponing_rescheduling_and_cancelling_send_one_message_each(announced: Driver) -> None:
    steps = [
        (changed(11), []),
        (changed(12, "postponed"), ["Stengingen er utsatt"]),
        (changed(13, "requested", starts_at=at(7, 8)), []),
        (changed(14, "postponed"), []),
        (changed(15, starts_at=at(7, 8)), ["Ny tid for stengingen"]),
        (changed(16, "requested", starts_at=at(7, 8)), []),
        (changed(17, starts_at=at(7, 8)), []),
        (changed(18, "cancelled"), ["Stengingen er avlyst"]),
    ]
    for event, expected in steps:
        announced.consume(event)
        announced.consume(event)
        assert [text.split(": ")[1] for text in texts(announced)] == expected, event.revision


def test_water_is_back_only_when_the_turn_on_is_done(announced: Driver) -> None:
    announced.consume(changed(11, ends_at=at(6, 14)))
    assert texts(announced) == [], "the zone has not accepted the turn-on"
    turn_on = {"ends_at": at(6, 14), "end_confirmed": True}
    announced.consume(changed(12, **turn_on))
    assert "til kl. 14:00" in texts(announced)[0]
    set_time(announced, at(6, 9))
    announced.consume(changed(13, "off", starts_at=at(6, 9), **turn_on))
    assert "Vannet er stengt: Storgata" in texts(announced)[0]
    assert notices(announced)[0].ends_at == at(6, 14)
    announced.consume(changed(14, "restored"))
    assert "Vannet er tilbake: Storgata" in texts(announced)[0]
    assert shown(announced) == ["water_back"]
    assert "ved en feil" not in notices(announced)[0].lead["nb"]


def test_shut_off_reported_after_the_announced_end_is_not_announced(announced: Driver) -> None:
    announced.consume(changed(11, ends_at=at(6, 12), end_confirmed=True))
    texts(announced)
    set_time(announced, at(6, 15))
    announced.consume(changed(12, "off", starts_at=at(6, 15)))
    assert texts(announced) == []
    announced.consume(changed(13, starts_at=at(7, 8)))
    assert "ved en feil" not in texts(announced)[0], "there is nothing to retract"


def test_undoing_an_early_shut_off_restores_the_times_that_staff_published(drafted: Driver) -> None:
    publish(drafted, edit(drafted, starts_at=at(6, 7), ends_at=at(6, 15)), SONJA)
    drafted.consume(changed(11, "off", starts_at=at(3, 12)))
    drafted.consume(changed(12))
    (notice,) = notices(drafted)
    assert (notice.kind, notice.starts_at, notice.ends_at) == ("changed_time", at(6, 7), at(6, 15))


@pytest.mark.parametrize("arrival", list(permutations(range(3))))
def test_latest_revision_wins_in_any_order(announced: Driver, arrival: tuple[int, ...]) -> None:
    events = [
        changed(11, starts_at=at(7, 8)),
        changed(12, "postponed"),
        changed(13, starts_at=at(10, 8)),
    ]
    for index in (*arrival, *arrival):
        announced.consume(events[index])
    (notice,) = notices(announced)
    assert (notice.kind, notice.starts_at, notice.ends_at) == (
        "changed_time",
        at(10, 8),
        None,
    )
    (text,) = texts(announced)
    assert "mandag 10. mars" in text


def test_acceptance_that_arrives_after_the_cancellation_drafts_nothing(known: Driver) -> None:
    known.consume(changed(11, "cancelled"))
    known.consume(changed(10))
    assert shown(known, "drafts", SONJA) == []


def test_draft_has_only_an_end_that_the_zone_has_accepted(drafted: Driver) -> None:
    ends = []
    for event in (
        changed(11, ends_at=at(7, 14)),
        changed(12, ends_at=at(7, 14), end_confirmed=True),
        changed(13),
    ):
        drafted.consume(event)
        ends.append(notices(drafted)[0].ends_at)
    assert ends == [None, at(7, 14), None]


@pytest.mark.parametrize("requested", [None, at(10, 14)])
def test_moved_notice_drops_the_end_of_a_rejected_turn_on(
    announced: Driver, requested: Any
) -> None:
    announced.consume(changed(11, ends_at=at(6, 14), end_confirmed=True))
    announced.consume(changed(13, starts_at=at(7, 8), ends_at=requested))
    assert notices(announced)[0].ends_at is None


@pytest.mark.parametrize(
    ("place", "area"),
    [
        ("Lukkeveien 12 B, 5003 Fjordby", "Lukkeveien"),
        ("Lukkeveien 12-14 5003 Fjordby", "Lukkeveien"),
        ("Lukkeveien12b H0201", "Lukkeveien"),
        ("Kong Oscars gt. 3", "Kong Oscars gt."),
        ("17. mai-gata 2", "17. mai-gata"),
        ("Haakon 7. gate 2", "Haakon 7. gate"),
        ("4601-164/123", "B-2026-000012"),
    ],
)
def test_draft_names_the_street_only(known: Driver, place: str, area: str) -> None:
    known.consume(changed(10).model_copy(update={"place": place}))
    assert notices(known)[0].area == area


def test_notice_loses_the_end_of_a_turn_on_that_is_withdrawn(announced: Driver) -> None:
    announced.consume(changed(11, ends_at=at(6, 14), end_confirmed=True))
    announced.consume(changed(12))
    assert notices(announced)[0].ends_at is None
    announced.consume(changed(13, "off", starts_at=at(3, 12)))
    assert "Vi vet ennå ikke" in notices(announced)[0].lead["nb"]


@pytest.mark.parametrize(("phase", "after"), [("restored", ["water_back"]), ("confirmed", [])])
def test_notice_outlasts_its_expected_end_while_the_water_is_off(announced, phase, after) -> None:
    turn_on = {"ends_at": at(6, 14), "end_confirmed": True}
    announced.consume(changed(11, "off", starts_at=at(3, 12), **turn_on))
    set_time(announced, at(6, 15))
    assert shown(announced) == ["acute_closure"]
    announced.consume(changed(12, phase, **turn_on))
    assert shown(announced) == after


@pytest.mark.parametrize("phase", ["cancelled", "postponed"])
def test_cancellation_names_the_day_of_the_shut_off(announced: Driver, phase: str) -> None:
    announced.consume(changed(11, phase))
    assert "torsdag 6. mars" in texts(announced)[0]


@pytest.mark.parametrize("overlaps", [True, False])
def test_water_is_not_back_where_another_shut_off_lasts(announced: Driver, overlaps: bool) -> None:
    shapes = notices(announced)[0].shapes if overlaps else []
    other = WritePublicNotice(kind="acute_closure", area="Torget", shapes=shapes)
    write_and_publish(announced, other)
    texts(announced)
    announced.consume(changed(11, "restored"))
    [text] = texts(announced)
    assert ("Vannet er stengt: Torget" if overlaps else "Vannet er tilbake") in text
    assert ("Torget" in notices(announced)[0].lead["nb"]) is overlaps


def test_shut_off_at_exactly_the_planned_time_is_announced(announced: Driver) -> None:
    set_time(announced, at(6, 8))
    announced.consume(changed(11, "off"))
    assert shown(announced) == ["acute_closure"]


@pytest.mark.parametrize("was_planned", [True, False])
def test_shut_off_that_is_undone_and_moved_gets_the_new_day(
    drafted: Driver, was_planned: bool
) -> None:
    if was_planned:
        publish(drafted, notices(drafted)[0])
    drafted.consume(changed(11, "off", starts_at=at(3, 12)))
    if not was_planned:
        publish(drafted, notices(drafted)[0])
    drafted.consume(changed(12, starts_at=at(7, 9)))
    assert notices(drafted)[0].starts_at == at(7, 9)


@pytest.mark.parametrize(
    ("phase", "start"), [("confirmed", at(6, 15)), ("off", at(6, 15)), ("confirmed", at(5, 8))]
)
def test_draft_drops_an_end_that_does_not_fit_the_new_start(drafted, phase, start) -> None:
    edit(drafted, ends_at=at(6, 15))
    drafted.consume(changed(11, phase, starts_at=start))
    assert notices(drafted)[0].ends_at is None


def test_end_that_staff_wrote_outlasts_a_withdrawn_turn_on(drafted: Driver) -> None:
    drafted.consume(changed(11, ends_at=at(6, 14), end_confirmed=True))
    edit(drafted, ends_at=at(6, 15))
    drafted.consume(changed(12))
    assert notices(drafted)[0].ends_at == at(6, 15)


def test_draft_that_becomes_a_flood_notice_needs_an_end(drafted: Driver) -> None:
    with pytest.raises(InvalidRequest):
        edit(drafted, kind="flood")


@pytest.mark.parametrize(("hour", "is_back"), [(8, True), (10, False), (12, True)])
def test_water_is_back_names_a_planned_closure_that_is_running(announced, hour, is_back):
    window = {"starts_at": at(6, 9), "ends_at": at(6, 11), "shapes": notices(announced)[0].shapes}
    write_and_publish(announced, WritePublicNotice(kind="planned_closure", area="Torget", **window))
    texts(announced)
    set_time(announced, at(6, hour))
    announced.consume(changed(11, "restored"))
    [text] = texts(announced)
    assert ("Torget" not in text) is is_back


def test_a_corrected_postponement_remains_one_and_gets_its_new_time(announced):
    announced.consume(changed(11, "postponed"))
    texts(announced)
    wrong = {"follows": notices(announced)[0].notice_id, "correction": True}
    write_and_publish(
        announced,
        WritePublicNotice(
            kind="closure_cancelled", area="Torget", shapes=notices(announced)[0].shapes, **wrong
        ),
    )
    [correction] = texts(announced)
    assert "Stengingen er utsatt: Torget" in correction
    announced.consume(changed(12, starts_at=at(7, 8)))
    [new_time] = texts(announced)
    assert "Ny tid for stengingen" in new_time


@pytest.mark.parametrize(("day", "is_back"), [(6, False), (7, True)])
def test_a_planned_shut_off_without_an_end_counts_on_its_own_day(announced, day, is_back):
    area = {"area": "Torget", "shapes": notices(announced)[0].shapes}
    set_time(announced, at(day, 10))
    leak = write_and_publish(announced, WritePublicNotice(kind="acute_closure", **area))
    texts(announced)
    write_and_publish(
        announced, WritePublicNotice(kind="water_back", follows=leak.notice_id, **area)
    )
    [text] = texts(announced)
    assert ("Storgata" not in text) is is_back


def test_a_retraction_names_a_leak_for_which_the_water_is_still_off(announced):
    leak = WritePublicNotice(
        kind="acute_closure", area="Torget", shapes=notices(announced)[0].shapes
    )
    write_and_publish(announced, leak)
    announced.consume(changed(11, "off", starts_at=at(3, 12)))
    texts(announced)
    announced.consume(changed(12))
    [text] = texts(announced)
    assert "ved en feil" in text
    assert "Dette gjelder ikke den andre stengingen (Torget)" in text


def test_a_new_time_names_the_one_that_it_replaces(announced):
    announced.consume(changed(11, starts_at=at(7, 8)))
    assert "varslet til torsdag 6. mars" in texts(announced)[0]


@pytest.mark.parametrize("phase", LATEST_FACTS)
@pytest.mark.parametrize("changed_at", [None, at(3, 11)])
def test_an_event_that_waited_through_the_upgrade_has_its_phase(phase, changed_at):
    stored = changed(1).outages[0].model_dump(mode="json", exclude={"status", "facts"})
    assert Outage(**stored, phase=phase, changed_at=changed_at).phase == phase


def test_the_list_of_notices_costs_the_same_statements_however_many_have_ended(known):
    def statements():
        sent = []
        listen(Engine, "before_cursor_execute", note := lambda *given: sent.append(given[2]))
        known.request(ListPublicNotices(utility=UTILITY))
        remove(Engine, "before_cursor_execute", note)
        return len(sent)

    counts = []
    for _ in range(3):
        first = write_and_publish(known, WritePublicNotice(kind="acute_closure", area="Gata"))
        ending = WritePublicNotice(kind="water_back", area="Gata", follows=first.notice_id)
        write_and_publish(known, ending)
        counts.append(statements())
    assert len(set(counts)) == 1
