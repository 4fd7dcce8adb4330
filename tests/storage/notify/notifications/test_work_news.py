"""Work order notifications.

Urgent orders page the on-call officer, and a notice of a new time includes the old one.
"""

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
    Outage,
    UrgentOrderRegistered,
)
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.chassis.messages import Actor
from services.identity.contract.events.utilities import UtilityConfigured
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.references import is_reference
from services.notify.contract.types.on_call import OnCall
from services.notify.delivery.recipients import RecipientUnknown
from tests.storage.notify.case_events import FIRM_EMAIL, happened, local
from tests.storage.notify.driver import (
    NORAS_EMAIL,
    NORAS_MOBILE,
    OTHER_UTILITY,
    UTILITY,
    Driver,
    staff,
)
from tests.storage.notify.incidents.test_incidents import report

ON_CALL, ZONE_EMAIL = "+4799900011", "nord@vann.example"
TUESDAY = OrderWindow(starts_at=local(2026, 12, 29, 7), ends_at=local(2026, 12, 29, 9))


def order(**own: Any) -> OrderFacts:
    """Build Nora's order for a water shut-off on Wednesday from 12:00 to 13:00."""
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


def test_urgent_order_pages_the_on_call_officer(known: Driver) -> None:
    known.request(
        SetOnCall(utility=UTILITY, on_call=OnCall(phones=[ON_CALL])), Actor.system("seed")
    )
    urgent = order(urgent=True, starts_at=None, ends_at=None)
    fields = {"description": "Kjelleren fylles", "on_site": "Nora", "zone_email": ZONE_EMAIL}
    event = happened(OrderPlaced, order=urgent, **fields)
    known.consume(event)
    known.consume(event)
    known.deliver()
    [row] = known.request(ListIncidents(), staff("duty_officer")).items
    assert is_reference(row.reference), "else no key press takes it"
    assert "Stenge vann. Kjelleren fylles Nora" in row.description
    assert (row.place, row.reporter_phone) == ("Storgata 1", NORAS_MOBILE)
    assert ON_CALL in [to for to, _ in known.telephone.texts]
    assert {to for to, _ in known.post.mails} == {ZONE_EMAIL}
    assert known.emitted("incident_reported") == [
        {"reference": row.reference, "severity": row.severity}
    ]


def test_orderer_is_warned_that_the_water_stays_off(known: Driver) -> None:
    done = order(status="done")
    known.consume(happened(OrderProgressed, order=done))
    known.consume(happened(OrderProgressed, order=done, turn_on_missing=True))
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "Det settes ikke på av seg selv" in words


def test_firm_is_notified_when_its_turn_on_order_is_rejected(known: Driver) -> None:
    on = order(kind="turn_on", status="rejected")
    known.consume(happened(OrderRejected, order=on, reason="Frost", turn_on_missing=True))
    known.consume(happened(OrderReopened, order=on))
    known.deliver()
    [rejected, reopened] = [words for _, words in known.telephone.texts]
    assert "Vannet er fortsatt stengt" in rejected
    assert "ikke utført likevel" in reopened


def test_many_urgent_orders_from_one_firm_are_batched(known: Driver) -> None:
    known.request(
        SetOnCall(utility=UTILITY, on_call=OnCall(phones=[ON_CALL])), Actor.system("seed")
    )
    for number in range(12):
        own = {"order_id": f"order-{number}", "number": f"B-2026-{number}"}
        urgent = order(urgent=True, starts_at=None, ends_at=None, **own)
        known.consume(happened(OrderPlaced, order=urgent))
    known.deliver()
    rows = known.request(ListIncidents(), staff("duty_officer")).items
    assert {row.same_source for row in rows} == {12}
    assert len(known.telephone.texts) < 12, "the rest are gathered"


def test_source_count_covers_the_firms_last_ten_minutes_at_the_utility(known: Driver) -> None:
    known.request(report(reference="A-222222", source="firm:sluk"))
    known.request(report(utility=OTHER_UTILITY, source="firm:muffe"))
    for number, minutes in enumerate((9, 11, 0)):
        own = {"order_id": f"order-{number}", "number": f"B-2026-{number}"}
        urgent = order(urgent=True, starts_at=None, ends_at=None, **own)
        known.consume(happened(OrderPlaced, order=urgent))
        known.later(minutes=minutes)
    pages = [
        known.request(GetIncident(reference=reported["reference"]), staff("duty_officer"))
        for reported in known.emitted("incident_reported")[2:]
    ]
    assert [page.report.source_count for page in pages] == [1, 2, 1]


def test_urgent_order_is_retried_until_a_callback_number_is_known(driver: Driver) -> None:
    urgent = order(urgent=True, starts_at=None, ends_at=None, contact=None)
    placed = happened(OrderPlaced, order=urgent)
    with pytest.raises(RecipientUnknown):
        driver.consume(placed)
    driver.consume(
        UtilityConfigured(
            utility_id=UTILITY, name="Eksempel", short_name="E", duty_phone="", training=False
        )
    )
    with pytest.raises(RecipientUnknown):
        driver.consume(placed)
    driver.request(
        SetOnCall(utility=UTILITY, on_call=OnCall(phones=[ON_CALL])), Actor.system("seed")
    )
    driver.consume(placed)
    [row] = driver.request(ListIncidents(), staff("duty_officer")).items
    assert row.reporter_phone == ON_CALL


def test_ordinary_order_pages_nobody(known: Driver) -> None:
    known.consume(happened(OrderPlaced, order=order(), zone_email=ZONE_EMAIL))
    assert known.request(ListIncidents(), staff("duty_officer")).items == []


def test_new_time_names_the_time_it_replaces(known: Driver) -> None:
    known.consume(happened(OrderPlanned, order=order(status="planned"), before=TUESDAY))
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "ny tid onsdag 30. desember 2026 12:00-13:00" in words
    assert "ikke tirsdag 29. desember 2026 08:00-10:00" in words
    assert "/bestillinger/order-1" in words


def test_orderer_is_asked_to_correct_the_time_given_to_residents(known: Driver) -> None:
    moved = {"before": TUESDAY, "told_wrong_time": True}
    known.consume(happened(OrderPlanned, order=order(status="planned"), **moved))
    known.deliver()
    [(_, words)] = known.telephone.texts
    assert "De berørte har fått feil tid. Varsle dem på nytt." in words


def test_firm_and_zone_are_warned_when_no_turn_on_is_scheduled(known: Driver) -> None:
    on = order(kind="turn_on", status="cancelled")
    fields = {"reason": "Sonen, avtalt", "zone_email": ZONE_EMAIL, "turn_on_missing": True}
    known.consume(happened(OrderCancelled, order=on, **fields))
    known.deliver()
    [(_, words)] = known.telephone.texts
    assert "Vannet er stengt" in words
    [to_zone] = [mail for to, mail in known.post.mails if to == ZONE_EMAIL]
    assert "Vannet er fortsatt stengt" in to_zone.text
    assert "trenger ikke å komme" not in to_zone.text


def test_wasted_visit_is_stated_in_the_notification(known: Driver) -> None:
    event = happened(OrderPostponed, order=order(), wasted=True, reason="Grøften var ikke sikret")
    known.consume(event)
    known.deliver()
    [(_, words)] = known.telephone.texts
    assert "vi kom, men kunne ikke gjøre jobben" in words


def test_firm_that_ordered_by_phone_is_asked_to_submit_its_notice(known: Driver) -> None:
    registered = order(urgent=True, starts_at=None, ends_at=None, contact=None, status="accepted")
    event = happened(
        UrgentOrderRegistered, order=registered, contact=None, number=None, zone_email=ZONE_EMAIL
    )
    known.consume(event)
    known.deliver()
    reported = {to: mail.text for to, mail in known.post.mails}
    assert set(reported) == {FIRM_EMAIL, ZONE_EMAIL}
    assert "Fyll ut og send inn meldinga om arbeidet" in reported[FIRM_EMAIL]
    assert "/saker/" in reported[FIRM_EMAIL]
    assert "/bestillinger/order-1" in reported[ZONE_EMAIL], "its draft is the firm's alone"
    assert NORAS_EMAIL not in reported


def test_zone_mail_names_the_ordering_firm_and_the_change(known: Driver) -> None:
    """The case belongs to the firm Muffe, and the firm Sluk is another party to it."""
    theirs = order(firm=FirmRef(firm_id="sluk", name="Sluk AS", orgnr="312124718"))
    for changed in (False, True):
        event = happened(OrderPlaced, order=theirs, zone_email=ZONE_EMAIL, changed=changed)
        known.consume(event)
    known.deliver()
    new, changed_time = [mail for _, mail in known.post.mails]
    assert "Sluk AS har sendt en bestilling" in new.text
    assert changed_time.subject.startswith("Ny tid for bestilling B-2026-000012")


def test_firm_is_notified_when_the_crew_is_called_off(known: Driver) -> None:
    fields = {"reason": "Feil adresse", "zone_email": ZONE_EMAIL}
    known.consume(happened(OrderCancelled, order=order(), **fields))
    known.consume(
        happened(OrderCancelled, order=order(), called_off=True, by_contact=True, **fields)
    )
    known.deliver()
    assert known.telephone.texts == [], "the firm cancelled it and knows"
    known.consume(
        happened(OrderCancelled, order=order(), status="closed", called_off=True, **fields)
    )
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "vi kommer ikke, fordi saken er avsluttet" in words


def test_rerouted_order_reaches_the_new_zone_as_a_new_order(known: Driver) -> None:
    known.consume(happened(OrderRouted, order=order(), zone_email=ZONE_EMAIL))
    known.deliver()
    [(to, mail)] = known.post.mails
    assert to == ZONE_EMAIL
    assert mail.subject.startswith("Ny bestilling B-2026-000012")


def test_a_reminder_after_the_last_day_asks_for_nothing_by_that_day(known: Driver) -> None:
    due = {"due_at": local(2026, 12, 29, 23), "status": "completion_reported"}
    for late, missing, says in (
        (False, 2, "2 deler mangler i sak VA-2026-000123. Lever resten til og med 29. desember"),
        (True, 0, "Fristen er ute i sak VA-2026-000123, og dokumentasjonen er ikke sendt"),
    ):
        known.consume(happened(DocumentationReminded, late=late, missing=missing, **due))
        known.deliver()
        assert says in known.telephone.texts[-1][1]


def test_inspection_result_is_sent_to_the_orderer_immediately(known: Driver) -> None:
    inspection = {"kind": "inspection", "kind_title": dict.fromkeys(("nb", "nn", "en"), "Befaring")}
    for status, reason in (("done", "Pent lagt"), ("not_in_order", "Røret ligger for høyt")):
        seen = order(**inspection, status=status)
        known.consume(happened(OrderProgressed, order=seen, reason=reason))
    known.consume(
        happened(OrderProgressed, order=order(status="done"), reason="Ventil 12 går tungt")
    )
    known.consume(happened(OrderProgressed, order=order(status="done")))  # sends nothing
    known.deliver()
    passed, failed, done = known.telephone.texts
    assert {to for to, _ in (passed, failed, done)} == {NORAS_MOBILE}
    assert "Storgata 1. Befaring: i orden" in passed[1]
    assert "IKKE i orden. Ikke fyll igjen" in failed[1]
    mails = [mail.text for to, mail in known.post.mails if to == NORAS_EMAIL]
    assert "Røret ligger for høyt" in mails[1]
    assert "Ventil 12 går tungt" in mails[2]


def test_withdrawn_inspection_result_says_to_keep_the_trench_open(known: Driver) -> None:
    inspection = {"kind": "inspection", "kind_title": dict.fromkeys(("nb", "nn", "en"), "Befaring")}
    known.consume(happened(OrderReopened, order=order(**inspection, status="accepted")))
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "gjelder ikke. Ikke fyll igjen" in words


def test_rejected_trench_item_is_notified_once(known: Driver) -> None:
    photos = {"item": "trench_photos", "label": {"nb": "Bilder av åpen grøft"}}
    mend = {**photos, "approved": False, "reason": "Vis tilknytningen", "status": "approved"}
    known.consume(happened(ItemChecked, **mend))
    known.consume(happened(ItemChecked, **mend, at_once=True))
    known.deliver()
    [(to, words)] = known.telephone.texts
    assert to == NORAS_MOBILE
    assert "må rettes. Les hva, før dere fyller igjen" in words
    assert "Bilder av åpen grøft: Vis tilknytningen" in known.post.mails[0][1].text


def test_caseworker_is_notified_of_a_resubmitted_item(known: Driver) -> None:
    for anew in (False, True):
        known.consume(happened(ItemDelivered, item="trench_photos", anew=anew))
    known.deliver()
    [(to, mail)] = known.post.mails
    assert to == "sara@vann.example"
    assert "Grøften kan stå åpen til dere har sett på det igjen" in mail.text


def test_one_message_confirms_the_shut_off_and_its_turn_on(known: Driver) -> None:
    on = OrderWindow(starts_at=local(2026, 12, 30, 13), ends_at=local(2026, 12, 30, 14))
    known.consume(happened(OrderPlanned, order=order(kind="turn_on"), with_shut_off=True))
    known.consume(
        happened(OrderPlanned, order=order(), turn_on=on, must_notify=True, before=TUESDAY)
    )
    known.deliver()
    [(_, sms)], [(_, mail)] = known.telephone.texts, known.post.mails
    for text in (sms, mail.text):
        assert "Vannet settes på igjen onsdag 30. desember" in text
        assert "Dere må varsle de berørte" in text
        assert "tirsdag 29. desember" in text


def test_corrected_time_of_a_shut_off_includes_its_turn_on(known: Driver) -> None:
    on = OrderWindow(starts_at=local(2026, 12, 30, 13), ends_at=local(2026, 12, 30, 14))
    known.consume(
        happened(OrderPlanned, order=order(), turn_on=on, before=TUESDAY, told_wrong_time=True)
    )
    known.deliver()
    [(_, words)] = known.telephone.texts
    assert "Vannet settes på igjen onsdag 30. desember" in words


def test_case_with_shielded_text_is_quoted_to_staff_only(known: Driver) -> None:
    fields = {"reason": "Naboen klaget", "has_withheld": True}
    known.consume(happened(OrderRejected, order=order(), **fields))
    known.consume(happened(OrderCancelled, order=order(), zone_email=ZONE_EMAIL, **fields))
    known.deliver()
    mails = {to: mail.text for to, mail in known.post.mails}
    assert "Naboen klaget" in mails[ZONE_EMAIL]
    assert "Naboen klaget" not in mails[NORAS_EMAIL]
    assert "B-2026-000012" in mails[NORAS_EMAIL]


def test_undone_turn_on_sends_one_message_that_the_water_is_off(known: Driver) -> None:
    unknown = dict.fromkeys(("starts_at", "ends_at", "lat", "lon"))
    done = {"status": "done", "facts": [{"kind": "off", "at": None}]}
    off = Outage(order_id="order-0", **done, end_confirmed=False, radius_metres=100, **unknown)
    known.consume(happened(OrderReopened, order=order(kind="turn_on"), outages=[off]))
    assert {each.message for each in known.deliveries() if each.case_id} == {"turn_on_reopened"}
