"""Seminars: slots, sign-ups and the waiting list."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from datetime import date, time, timedelta
from typing import Any

import pytest
from pydantic import ValidationError

from services.chassis import clock
from services.chassis.messages import Actor, InvalidRequest
from services.chassis.norway import end_of_day
from services.identity.contract.events.firms import FirmMerged
from services.identity.contract.types.firms import FirmEmails
from services.notify.contract.operations.public_files import PutAttachment
from services.notify.contract.operations.seminar_invitations import InviteToSeminar
from services.notify.contract.operations.seminar_remarks import ListRemarks
from services.notify.contract.operations.seminars import (
    CallOffSeminar,
    GetSeminar,
    ListSeminars,
    PublishSeminar,
    ThankForSeminar,
)
from services.notify.contract.operations.sign_ups import (
    ListSignUps,
    SignUpForSeminar,
    WithdrawSignUp,
)
from services.notify.contract.types.seminars import SeminarView, WhichSeminars
from tests.storage.notify.case_events import approved
from tests.storage.notify.driver import OTHER_UTILITY, UTILITY, Driver, staff
from tests.storage.notify.seminars.builders import (
    AFTERNOON,
    ANSWER_BY,
    DAY,
    EDITOR,
    MORNING,
    firm,
    plan,
    publish,
    sign_firm_up,
    slot,
)


@pytest.fixture
def seminar(driver: Driver) -> str:
    """The slug of a published seminar."""
    return publish(driver, plan())


def seats(driver: Driver, slug: str) -> list[tuple[str, int, int | None]]:
    """Return firm, headcount and waiting list position for each sign-up."""
    rows = driver.request(ListSignUps(slug=slug), EDITOR).items
    return [(row.firm, row.headcount, row.waits_as) for row in rows]


def listed(
    driver: Driver, which: WhichSeminars = "coming", actor: Actor | None = None
) -> list[str]:
    return [
        each.slug
        for each in driver.request(ListSeminars(utility=UTILITY, which=which), actor).items
    ]


def test_firms_sign_up_for_the_slot_of_their_profession(driver: Driver) -> None:
    draft = driver.request(plan(), EDITOR)
    reading = GetSeminar(utility=UTILITY, slug=draft.slug)
    assert draft.slug == f"fagdag-pa-kaien-{DAY}"
    assert listed(driver) == listed(driver, "drafts") == []
    assert listed(driver, "drafts", EDITOR) == [draft.slug]
    assert driver.refused(reading, firm()) == "SeminarNotFound"
    morning = SignUpForSeminar(slug=draft.slug, slot=1, headcount=4, names=["Ada", "Liv"])
    assert driver.refused(morning, firm()) == "SeminarNotFound"
    driver.request(PublishSeminar(slug=draft.slug), EDITOR)
    assert listed(driver) == [draft.slug]
    (own,) = driver.request(morning, firm()).own
    assert (own.headcount, own.names, own.waits_as) == (4, ["Ada", "Liv"], None)
    seen = driver.request(reading)
    assert [each.free for each in seen.slots] == [6, 5]
    assert (seen.own, seen.desk) == ([], None)
    afternoon = morning.model_copy(update={"slot": 2})
    assert driver.refused(afternoon, firm()) == "SlotForOthers"
    driver.request(afternoon, firm("rad", professions=frozenset({"konsulent"})))
    assert seats(driver, draft.slug) == [("Muffe", 4, None), ("Rad", 4, None)]
    for other, code in (
        (firm(firm_approved=False), "ApprovedFirmsOnly"),
        (firm(roles=frozenset({"reader"})), "RoleMissing"),
        (firm(utility=OTHER_UTILITY), "SeminarNotFound"),
    ):
        assert driver.refused(morning, other) == code
    assert driver.audit_log("seminar_") == [
        ("seminar_written", {"day": f"{DAY}"}),
        ("seminar_published.v1", {"slug": draft.slug, "title": draft.title, "day": f"{DAY}"}),
        ("seminar_signed_up", {"slot": 1, "headcount": 4}),
        ("seminar_signed_up", {"slot": 2, "headcount": 4}),
    ]


def test_waiting_list_moves_up_and_promoted_firms_are_notified(known: Driver, seminar: str) -> None:
    sign_firm_up(known, seminar, 7, "grav")
    assert sign_firm_up(known, seminar, 5, "stor").own[0].waits_as == 1
    nora = firm(user_id="nora")
    waiting = known.request(SignUpForSeminar(slug=seminar, slot=1, headcount=4), nora)
    assert waiting.own[0].waits_as == 2
    assert waiting.slots[0].waiting == 9
    sign_firm_up(known, seminar, 3, "liten")
    full = SignUpForSeminar(slug=seminar, slot=1, headcount=8)
    assert known.refused(full, firm("grav")) == "SlotFull"
    known.deliver()
    assert known.post.mails == []
    sign_firm_up(known, seminar, 3, "grav")
    assert seats(known, seminar) == [
        ("Grav", 3, None),
        ("Liten", 3, None),
        ("Muffe", 4, None),
        ("Stor", 5, 1),
    ], "five do not fit in the four seats that are free, the next four do"
    known.deliver()
    ((to, mail),) = known.post.mails
    assert (to, mail.subject) == ("nora@muffe.example", "Dere har fått plass: Fagdag på Kaien")
    assert "08:00–11:00\nMøterommet, Kaien 1" in mail.text
    known.request(SignUpForSeminar(slug=seminar, slot=1, headcount=3), nora)
    known.request(WithdrawSignUp(slug=seminar, slot=1), nora)
    known.deliver()
    assert [mail.subject for _, mail in known.post.mails[1:]] == [
        "Påmeldingen er endret: Fagdag på Kaien",
        "Avbud: Fagdag på Kaien",
    ]
    assert ("Stor", 5, 1) in seats(known, seminar)
    known.request(WithdrawSignUp(slug=seminar, slot=1), firm("liten"))
    assert ("Stor", 5, None) in seats(known, seminar)
    assert [facts for _, facts in known.audit_log("seminar_sign_up_withdrawn")] == [{"slot": 1}] * 2


def test_concurrent_sign_ups_do_not_exceed_capacity(driver: Driver, seminar: str) -> None:
    def one(number: int) -> SeminarView:
        return sign_firm_up(driver, seminar, 3, f"firma{number}")

    with ThreadPoolExecutor(8) as crowd:
        list(crowd.map(one, range(8)))
    every = seats(driver, seminar)
    assert sum(people for _, people, waits_as in every if waits_as is None) == 9
    assert [waits_as for *_, waits_as in every if waits_as] == [1, 2, 3, 4, 5]


def test_sign_up_closes_at_midnight_in_oslo(driver: Driver, seminar: str) -> None:
    sign_firm_up(driver, seminar, 3, "liten")
    midnight = end_of_day(ANSWER_BY)
    driver.later(seconds=(midnight - clock.now()).total_seconds() - 60)
    assert sign_firm_up(driver, seminar, 3).state == "open"
    driver.later(seconds=60)
    late = SignUpForSeminar(slug=seminar, slot=1, headcount=4)
    for name in ("muffe", "ny"):
        assert driver.refused(late, firm(name)) == "SignUpClosed"
    assert sign_firm_up(driver, seminar, 2).state == "closed", "fewer may come"
    driver.later(days=3, hours=9)
    assert driver.refused(WithdrawSignUp(slug=seminar, slot=1), firm()) == "SignUpClosed"
    driver.later(hours=8)
    assert driver.request(GetSeminar(utility=UTILITY, slug=seminar)).state == "held"
    assert (listed(driver), listed(driver, "held")) == ([seminar], [])
    driver.later(days=1)
    assert (listed(driver), listed(driver, "held")) == ([], [seminar])


def test_rescheduling_notifies_attendees_and_keeps_their_seats(known: Driver, seminar: str) -> None:
    nora = firm(user_id="nora")
    known.request(SignUpForSeminar(slug=seminar, slot=1, headcount=6), nora)
    change = plan(slug=seminar, seen="1", slots=[slot(9), AFTERNOON])
    assert known.request(change, EDITOR).slots[0].free == 4
    assert known.refused(change, EDITOR) == "Overtaken"
    known.deliver()
    assert [mail.subject for _, mail in known.post.mails] == [
        "Påmeldt: Fagdag på Kaien",
        "Ny tid eller nytt sted: Fagdag på Kaien",
    ]
    again = {"slug": seminar, "seen": "2"}
    with pytest.raises(InvalidRequest) as output:
        known.request(plan(**again, slots=[slot(9, 5)]), EDITOR)
    assert [(each.field, each.facts) for each in output.value.errors] == [
        ("slots.0.capacity", {"minimum": 6})
    ]
    assert known.refused(plan(**again, slots=[slot(13)]), EDITOR) == "SlotInUse"
    consultant = firm("rad", professions=frozenset({"konsulent"}))
    known.request(SignUpForSeminar(slug=seminar, slot=2, headcount=1), consultant)
    assert known.refused(plan(**again, slots=[MORNING]), EDITOR) == "SlotInUse"


def test_a_firm_that_is_merged_keeps_its_seats_under_its_new_name(
    driver: Driver, seminar: str
) -> None:
    sign_firm_up(driver, seminar, 3, "gammel")
    into = {"into": "muffe", "into_orgnr": "311153056", "into_name": "Muffe"}
    gone = {"firm_id": "gammel", "orgnr": "312124718", "name": "Gammel", "revision": 5}
    emails = FirmEmails(post="post@muffe.example")
    driver.consume(approved())
    driver.consume(approved(firm_id="gammel"))
    driver.consume(FirmMerged(**gone, **into, emails=emails, language="nb"))
    (own,) = driver.request(GetSeminar(utility=UTILITY, slug=seminar), firm()).own
    assert own.headcount == 3


def test_cancellation_sends_the_reason_and_deletes_a_draft(known: Driver, seminar: str) -> None:
    nora = firm(user_id="nora")
    known.request(SignUpForSeminar(slug=seminar, slot=1, headcount=1), nora)
    known.request(CallOffSeminar(slug=seminar, reason="Foredragsholderen er syk."), EDITOR)
    assert known.refused(CallOffSeminar(slug=seminar), EDITOR) == "SeminarOver"
    assert known.refused(WithdrawSignUp(slug=seminar, slot=1), nora) == "SignUpClosed"
    (reported,) = known.emitted("seminar_called_off")
    assert reported["slug"] == seminar
    known.deliver()
    assert "Foredragsholderen er syk." in known.post.mails[-1][1].text
    draft = known.request(plan(), EDITOR).slug
    assert draft == f"{seminar}-2"
    page = f"seminar:{draft}"
    known.request(PutAttachment(shown_on=page, document_id="plan", caption={"nb": "Plan"}), EDITOR)
    known.request(CallOffSeminar(slug=draft), EDITOR)
    assert known.emitted("public_files_changed")[-1]["removed"] == ["plan"]
    assert known.refused(PublishSeminar(slug=draft), EDITOR) == "SeminarNotFound"
    assert known.audit_log("seminar_discarded") == [("seminar_discarded", {})]


@pytest.mark.parametrize(
    ("own", "field"),
    [
        ({"title": {"en": "Seminar"}}, "title.nb"),
        ({"slots": [{**MORNING, "ends": time(7)}]}, "slots.0.ends"),
        ({"slots": [{**MORNING, "ends": time(8)}]}, "slots.0.ends"),
    ],
)
def test_invalid_plan_gets_field_errors(driver: Driver, own: dict[str, Any], field: str) -> None:
    with pytest.raises(InvalidRequest) as refused:
        driver.request(plan(**own), EDITOR)
    assert [each.field for each in refused.value.errors] == [field]


def test_the_last_day_to_sign_up_is_not_after_the_seminar() -> None:
    with pytest.raises(ValidationError, match="after_the_day"):
        plan(answer_by=DAY + timedelta(days=1))


def test_only_the_utilitys_editors_manage_its_seminars(driver: Driver, seminar: str) -> None:
    neighbour = staff("editor", utility=OTHER_UTILITY)
    for request in (
        plan(slug=seminar, seen="1"),
        PublishSeminar(slug=seminar),
        CallOffSeminar(slug=seminar),
        ListSignUps(slug=seminar),
        InviteToSeminar(slug=seminar),
        ListRemarks(slug=seminar),
        ThankForSeminar(slug=seminar, thanks={"nb": "Takk."}),
        PutAttachment(shown_on=f"seminar:{seminar}", document_id="plan", caption={"nb": "Plan"}),
    ):
        assert driver.refused(request, neighbour) == "SeminarNotFound"
        assert driver.refused(request, staff("caseworker")) == "RoleMissing"
    assert driver.request(ListSeminars(utility=OTHER_UTILITY)).items == []
    assert driver.request(plan(), neighbour).slug == seminar, "the address is free there"


def test_past_seminars_are_paginated(driver: Driver) -> None:
    past = [date(2023, 3, 7), date(2023, 10, 17), date(2024, 3, 5)]
    slugs = [publish(driver, plan(day=day, answer_by=day)) for day in past]
    request = ListSeminars(utility=UTILITY, which="held", limit=2)
    page = driver.request(request)
    assert page.next
    rest = driver.request(request.model_copy(update={"cursor": page.next}))
    assert [each.slug for each in (*page.items, *rest.items)] == slugs[::-1]
    assert rest.next is None


def test_coming_seminars_continue_after_the_cursor(driver: Driver, seminar: str) -> None:
    later = publish(driver, plan(day=DAY + timedelta(days=1)))
    first = driver.request(ListSeminars(utility=UTILITY, limit=1))
    rest = driver.request(ListSeminars(utility=UTILITY, cursor=first.next))
    assert [each.slug for each in (*first.items, *rest.items)] == [seminar, later]


def test_firm_may_add_the_last_free_seats(driver: Driver, seminar: str) -> None:
    for headcount in (7, 10):
        sign_firm_up(driver, seminar, headcount)
    assert seats(driver, seminar) == [("Muffe", 10, None)]


def test_names_can_be_changed_after_the_deadline(driver: Driver, seminar: str) -> None:
    sign_firm_up(driver, seminar, 1, names=["Ada"])
    driver.later(seconds=(end_of_day(ANSWER_BY) - clock.now()).total_seconds() + 60)
    assert sign_firm_up(driver, seminar, 1, names=["Liv"]).own[0].names == ["Liv"]
