"""Orders: what cannot wait rings, and each new time says which one it replaces."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.contract.events.completion import (
    DocumentationReminded,
    ItemChecked,
    ItemDelivered,
)
from services.cases.contract.events.orders import (
    OrderCancelled,
    OrderFacts,
    OrderPlaced,
    OrderPlanned,
    OrderPostponed,
    OrderProgressed,
    OrderRejected,
    OrderReopened,
    OrderRouted,
    OrderWindow,
    UrgentOrderRegistered,
)
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.chassis.messages import Actor
from services.identity.contract.events.utilities import UtilityConfigured
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.references import is_reference
from services.notify.contract.types.on_call import OnCall
from services.notify.delivery.enqueue import RecipientUnknown
from tests.storage.notify.case_events import FIRM_EMAIL, happened, local
from tests.storage.notify.desk import NORAS_EMAIL, NORAS_MOBILE, OTHER_UTILITY, UTILITY, Desk, staff
from tests.storage.notify.incidents.test_incidents import report

ON_CALL, ZONE_EMAIL = "+4799900011", "nord@vann.example"
TUESDAY = OrderWindow(starts_at=local(2026, 12, 29, 7), ends_at=local(2026, 12, 29, 9))


def order(**own: Any) -> OrderFacts:
    """Nora wants the water shut off on Wednesday from 12 to 13."""
    facts: dict[str, Any] = {
        "order_id": "order-1",
        "number": "B-2026-000012",
        "kind": "shut_off",
        "kind_title": {"nb": "Stenge vann", "nn": "Stengje vatn", "en": "Shut off water"},
        "status": "sent",
        "urgent": False,
        "zone": "nord",
        "starts_at": local(2026, 12, 30, 11),
        "ends_at": local(2026, 12, 30, 12),
        "crew": "",
        "firm": FirmRef(firm_id="muffe", name="Muffe & Sønn AS", orgnr="311153056"),
        "contact": PersonRef(person_id="nora", name="Nora Muffe"),
    }
    return OrderFacts(**{**facts, **own})


def test_an_urgent_order_rings_whoever_is_on_call(known: Desk) -> None:
    known.ask(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[ON_CALL])), Actor.system("seed"))
    urgent = order(urgent=True, starts_at=None, ends_at=None)
    said = {"description": "Kjelleren fylles", "on_site": "Nora", "zone_email": ZONE_EMAIL}
    event = happened(OrderPlaced, order=urgent, **said)
    known.hear(event)
    known.hear(event)
    known.deliver()
    [row] = known.ask(ListIncidents(), staff("duty_officer")).items
    assert is_reference(row.reference), "else no key press takes it"
    assert "Stenge vann. Kjelleren fylles Nora" in row.description
    assert (row.place, row.reporter_phone) == ("Storgata 1", NORAS_MOBILE)
    assert ON_CALL in [to for to, _ in known.telephone.texts]
    assert {to for to, _ in known.post.mails} == {ZONE_EMAIL}
    assert known.emitted("incident_reported") == [
        {"reference": row.reference, "severity": row.severity}
    ]


def test_whoever_ordered_is_told_that_the_water_stays_off(known: Desk) -> None:
    done = order(status="done")
    known.hear(happened(OrderProgressed, order=done))
    known.hear(happened(OrderProgressed, order=done, turn_on_missing=True))
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "Det settes ikke på av seg selv" in words


def test_a_firm_that_is_not_given_its_water_back_reads_so(known: Desk) -> None:
    on = order(kind="turn_on", status="rejected")
    known.hear(happened(OrderRejected, order=on, reason="Frost", turn_on_missing=True))
    known.hear(happened(OrderReopened, order=on))
    known.deliver()
    [rejected, reopened] = [words for _, words in known.telephone.texts]
    assert "Vannet er fortsatt stengt" in rejected
    assert "ikke utført likevel" in reopened


def test_a_firm_that_orders_without_end_does_not_fill_the_line(known: Desk) -> None:
    known.ask(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[ON_CALL])), Actor.system("seed"))
    for number in range(12):
        own = {"order_id": f"order-{number}", "number": f"B-2026-{number}"}
        urgent = order(urgent=True, starts_at=None, ends_at=None, **own)
        known.hear(happened(OrderPlaced, order=urgent))
    known.deliver()
    rows = known.ask(ListIncidents(), staff("duty_officer")).items
    assert {row.same_source for row in rows} == {12}
    assert len(known.telephone.texts) < 12, "the rest are gathered"


def test_an_order_is_counted_with_the_firms_of_ten_minutes_at_this_utility(known: Desk) -> None:
    known.ask(report(reference="A-222222", source="firm:sluk"))
    known.ask(report(utility=OTHER_UTILITY, source="firm:muffe"))
    for number, minutes in enumerate((9, 11, 0)):
        own = {"order_id": f"order-{number}", "number": f"B-2026-{number}"}
        urgent = order(urgent=True, starts_at=None, ends_at=None, **own)
        known.hear(happened(OrderPlaced, order=urgent))
        known.later(minutes=minutes)
    pages = [
        known.ask(GetIncident(reference=told["reference"]), staff("duty_officer"))
        for told in known.emitted("incident_reported")[2:]
    ]
    assert [page.report.source_count for page in pages] == [1, 2, 1]


def test_an_urgent_order_is_tried_again_until_there_is_a_number_to_ring_back(desk: Desk) -> None:
    urgent = order(urgent=True, starts_at=None, ends_at=None, contact=None)
    placed = happened(OrderPlaced, order=urgent)
    with pytest.raises(RecipientUnknown):
        desk.hear(placed)
    desk.hear(
        UtilityConfigured(
            utility_id=UTILITY, name="Eksempel", short_name="E", duty_phone="", training=False
        )
    )
    with pytest.raises(RecipientUnknown):
        desk.hear(placed)
    desk.ask(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[ON_CALL])), Actor.system("seed"))
    desk.hear(placed)
    [row] = desk.ask(ListIncidents(), staff("duty_officer")).items
    assert row.reporter_phone == ON_CALL


def test_an_ordinary_order_rings_nobody(known: Desk) -> None:
    known.hear(happened(OrderPlaced, order=order(), zone_email=ZONE_EMAIL))
    assert known.ask(ListIncidents(), staff("duty_officer")).items == []


def test_another_time_names_the_one_that_does_not_hold(known: Desk) -> None:
    known.hear(happened(OrderPlanned, order=order(status="planned"), before=TUESDAY))
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "ny tid onsdag 30. desember 2026 12:00-13:00" in words
    assert "ikke tirsdag 29. desember 2026 08:00-10:00" in words
    assert "/bestillinger/order-1" in words


def test_who_told_others_of_the_old_time_is_asked_to_tell_them_anew(known: Desk) -> None:
    moved = {"before": TUESDAY, "told_wrong_time": True}
    known.hear(happened(OrderPlanned, order=order(status="planned"), **moved))
    known.deliver()
    [(_, words)] = known.telephone.texts
    assert "De berørte har fått feil tid. Varsle dem på nytt." in words


def test_firm_and_zone_are_told_when_nobody_is_to_turn_the_water_on(known: Desk) -> None:
    on = order(kind="turn_on", status="cancelled")
    said = {"reason": "Sonen, avtalt", "zone_email": ZONE_EMAIL, "turn_on_missing": True}
    known.hear(happened(OrderCancelled, order=on, **said))
    known.deliver()
    [(_, words)] = known.telephone.texts
    assert "Vannet er stengt" in words
    [to_zone] = [mail for to, mail in known.post.mails if to == ZONE_EMAIL]
    assert "Vannet er fortsatt stengt" in to_zone.text
    assert "trenger ikke å komme" not in to_zone.text


def test_a_crew_that_came_in_vain_says_so(known: Desk) -> None:
    event = happened(OrderPostponed, order=order(), wasted=True, reason="Grøften var ikke sikret")
    known.hear(event)
    known.deliver()
    [(_, words)] = known.telephone.texts
    assert "vi kom, men kunne ikke gjøre jobben" in words


def test_a_firm_that_rang_is_asked_for_its_notice(known: Desk) -> None:
    registered = order(urgent=True, starts_at=None, ends_at=None, contact=None, status="accepted")
    event = happened(
        UrgentOrderRegistered, order=registered, contact=None, number=None, zone_email=ZONE_EMAIL
    )
    known.hear(event)
    known.deliver()
    told = {to: mail.text for to, mail in known.post.mails}
    assert set(told) == {FIRM_EMAIL, ZONE_EMAIL}
    assert "Fyll ut og send inn meldinga om arbeidet" in told[FIRM_EMAIL]
    assert "/saker/" in told[FIRM_EMAIL]
    assert "/bestillinger/order-1" in told[ZONE_EMAIL], "its draft is the firm's alone"
    assert NORAS_EMAIL not in told


def test_the_zone_reads_who_ordered_and_what_is_new(known: Desk) -> None:
    """The case is Muffe's; Sluk takes part in it."""
    theirs = order(firm=FirmRef(firm_id="sluk", name="Sluk AS", orgnr="312124718"))
    for changed in (False, True):
        event = happened(OrderPlaced, order=theirs, zone_email=ZONE_EMAIL, changed=changed)
        known.hear(event)
    known.deliver()
    new, changed_time = [mail for _, mail in known.post.mails]
    assert "Sluk AS har sendt en bestilling" in new.text
    assert changed_time.subject.startswith("Ny tid for bestilling B-2026-000012")


def test_nobody_waits_in_the_trench_for_a_crew_that_was_called_off(known: Desk) -> None:
    said = {"reason": "Feil adresse", "zone_email": ZONE_EMAIL}
    known.hear(happened(OrderCancelled, order=order(), **said))
    known.deliver()
    assert known.telephone.texts == [], "the firm cancelled it and knows"
    known.hear(happened(OrderCancelled, order=order(), status="closed", called_off=True, **said))
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "vi kommer ikke, fordi saken er avsluttet" in words


def test_another_zone_reads_of_an_order_as_of_a_new_one(known: Desk) -> None:
    known.hear(happened(OrderRouted, order=order(), zone_email=ZONE_EMAIL))
    known.deliver()
    [(to, mail)] = known.post.mails
    assert to == ZONE_EMAIL
    assert mail.subject.startswith("Ny bestilling B-2026-000012")


def test_a_reminder_after_the_last_day_asks_for_nothing_by_that_day(known: Desk) -> None:
    due = {"due_at": local(2026, 12, 29, 23), "status": "completion_reported"}
    for late, missing, says in (
        (False, 2, "2 deler mangler i sak VA-2026-000123. Lever resten til og med 29. desember"),
        (True, 0, "Fristen er ute i sak VA-2026-000123, og dokumentasjonen er ikke sendt"),
    ):
        known.hear(happened(DocumentationReminded, late=late, missing=missing, **due))
        known.deliver()
        assert says in known.telephone.texts[-1][1]


def test_whoever_ordered_an_inspection_reads_at_once_how_it_went(known: Desk) -> None:
    inspection = {"kind": "inspection", "kind_title": dict.fromkeys(("nb", "nn", "en"), "Befaring")}
    for status, reason in (("done", "Pent lagt"), ("not_in_order", "Røret ligger for høyt")):
        seen = order(**inspection, status=status)
        known.hear(happened(OrderProgressed, order=seen, reason=reason))
    known.hear(happened(OrderProgressed, order=order(status="done"), reason="Ventil 12 går tungt"))
    known.hear(happened(OrderProgressed, order=order(status="done")))  # nothing to tell
    known.deliver()
    passed, failed, done = known.telephone.texts
    assert {to for to, _ in (passed, failed, done)} == {NORAS_MOBILE}
    assert "Befaring, Storgata 1: i orden" in passed[1]
    assert "IKKE i orden. Ikke fyll igjen" in failed[1]
    mails = [mail.text for to, mail in known.post.mails if to == NORAS_EMAIL]
    assert "Røret ligger for høyt" in mails[1]
    assert "Ventil 12 går tungt" in mails[2]


def test_a_trench_stays_open_when_the_result_of_its_inspection_is_taken_back(known: Desk) -> None:
    inspection = {"kind": "inspection", "kind_title": dict.fromkeys(("nb", "nn", "en"), "Befaring")}
    known.hear(happened(OrderReopened, order=order(**inspection, status="accepted")))
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "gjelder ikke. Ikke fyll igjen" in words


def test_what_must_be_mended_in_an_open_trench_is_told_once(known: Desk) -> None:
    photos = {"item": "trench_photos", "label": {"nb": "Bilder av åpen grøft"}}
    mend = {**photos, "approved": False, "reason": "Vis tilknytningen", "status": "approved"}
    known.hear(happened(ItemChecked, **mend))
    known.hear(happened(ItemChecked, **mend, at_once=True))
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "må rettes. Les hva, før dere fyller igjen" in words
    assert "Bilder av åpen grøft: Vis tilknytningen" in known.post.mails[0][1].text


def test_whoever_handles_the_case_hears_that_something_was_mended(known: Desk) -> None:
    for anew in (False, True):
        known.hear(happened(ItemDelivered, item="trench_photos", anew=anew))
    known.deliver()
    [(to, mail)] = known.post.mails
    assert to == "sara@vann.example"
    assert "Grøften kan stå åpen til dere har sett på det igjen" in mail.text
