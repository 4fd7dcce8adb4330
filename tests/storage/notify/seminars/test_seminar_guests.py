"""Isolation between firms and between seminars."""

from __future__ import annotations

from datetime import timedelta

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.norway import at_local_time
from services.identity.contract.events.firms import FirmMerged
from services.identity.contract.types.firms import FirmEmails
from services.notify.contract.operations.seminar_invitations import InviteToSeminar
from services.notify.contract.operations.seminar_remarks import (
    AnswerRemark,
    GiveFeedback,
    ListRemarks,
)
from services.notify.contract.operations.seminars import (
    CallOffSeminar,
    GetSeminar,
    PublishSeminar,
    ThankForSeminar,
)
from services.notify.contract.operations.sign_ups import (
    ListSignUps,
    RecordAttendance,
    SignUpForSeminar,
)
from services.notify.contract.types.seminars import OwnFeedback
from services.notify.delivery.rules.outcome import Refused
from services.notify.seminars import sweeps as seminars_sweeps
from tests.storage.notify.case_events import FIRM_EMAIL, approved
from tests.storage.notify.desk import OTHER_UTILITY, SYSTEM, UTILITY, Desk, staff
from tests.storage.notify.seminars.builders import (
    DAY,
    EDITOR,
    MORNING,
    come,
    firm,
    plan,
    publish,
    slot,
)
from tests.storage.notify.seminars.test_around_seminars import hold, subjects
from tests.storage.notify.seminars.test_seminars import seats

INVITED = [(FIRM_EMAIL, "Invitasjon: Fagdag på Kaien")]


def test_merge_transfers_only_sign_ups_the_surviving_firm_lacks(
    desk: Desk,
) -> None:
    one, other = (publish(desk, plan(slots=[slot(8), slot(12)])) for _ in "12")
    for slug, number in ((one, 1), (one, 2), (other, 1)):
        come(desk, slug, 3, "gammel", number)
    come(desk, one, 2, "muffe")
    come(desk, other, 4, "tredje")
    neighbour = staff("editor", utility=OTHER_UTILITY)
    theirs = desk.ask(PublishSeminar(slug=desk.ask(plan(), neighbour).slug), neighbour).slug
    there = firm("gammel", utility=OTHER_UTILITY)
    desk.ask(SignUpForSeminar(slug=theirs, slot=1, headcount=1), there)

    into = {"into": "muffe", "into_orgnr": "311153056", "into_name": "Muffe"}
    gone = {"firm_id": "gammel", "orgnr": "312124718", "name": "Gammel", "revision": 5}
    desk.hear(FirmMerged(**gone, **into, emails=FirmEmails(post=FIRM_EMAIL), language="nb"))

    assert seats(desk, one) == [("Gammel", 3, None), ("Muffe", 2, None), ("Muffe", 3, None)]
    assert seats(desk, other) == [("Muffe", 3, None), ("Tredje", 4, None)]
    assert [row.firm for row in desk.ask(ListSignUps(slug=theirs), neighbour).items] == ["Gammel"]


def test_a_firm_is_invited_to_each_and_again_when_the_mail_did_not_arrive(known: Desk) -> None:
    known.hear(approved(3, language="nb"))
    subjects(known)
    one, other = (publish(known, plan()) for _ in "12")
    known.post.planned = [Refused("smtp 550")]

    for slug, told in ((one, INVITED), (one, INVITED), (other, INVITED), (one, [])):
        known.ask(InviteToSeminar(slug=slug), EDITOR)
        assert subjects(known) == told


def test_no_reminder_too_early_or_for_a_cancelled_seminar(known: Desk) -> None:
    soon = clock.today() + timedelta(days=7)
    early, called_off = publish(known, plan()), publish(known, plan(answer_by=soon))
    for slug in (early, called_off):
        known.ask(InviteToSeminar(slug=slug), EDITOR)
    known.ask(CallOffSeminar(slug=called_off), EDITOR)
    known.later(days=5)

    with begin(SYSTEM) as work:
        assert seminars_sweeps.remind_invited_firms(work) == 0


def test_waitlisted_firm_can_change_but_gets_no_seat_after_the_start(desk: Desk) -> None:
    slug = publish(desk, plan(slots=[slot(8, 4)]))
    come(desk, slug, 4, "kom")
    come(desk, slug, 1, "vent")
    assert [(own.headcount, own.waits_as) for own in come(desk, slug, 2, "vent").own] == [(2, 1)]
    begins = at_local_time(DAY, MORNING["starts"])
    desk.later(seconds=(begins - clock.now()).total_seconds() + 60)

    desk.ask(plan(slug=slug, slots=[slot(8, 10)]), EDITOR)

    assert seats(desk, slug) == [("Kom", 4, None), ("Vent", 2, 1)]


def test_firm_that_gets_seats_by_reducing_headcount_gets_one_mail(known: Desk) -> None:
    slug = publish(known, plan())
    come(known, slug, 8, "grav")
    nora = firm(user_id="nora")
    for headcount in (3, 2):
        known.ask(SignUpForSeminar(slug=slug, slot=1, headcount=headcount), nora)
    known.ask(plan(slug=slug, about={"nb": "Mer om portalen."}), EDITOR)

    assert subjects(known) == [("nora@muffe.example", "Påmeldt: Fagdag på Kaien")]


def test_waitlisted_and_absent_firms_are_not_thanked(desk: Desk) -> None:
    desk.know_nora()
    slug = publish(desk, plan(slots=[slot(8, 2)]))
    for name in ("borte", "kom", "vent"):
        desk.hear(approved(firm_id=name, emails={"post": f"post@{name}.example"}))
        come(desk, slug, 1, name)
    away = desk.ask(ListSignUps(slug=slug), EDITOR).items[0]
    hold(desk)
    desk.ask(RecordAttendance(slug=slug, slot=1, sign_up_id=away.sign_up_id, came=0), EDITOR)
    subjects(desk)

    desk.ask(ThankForSeminar(slug=slug, thanks={"nb": "Takk til alle."}), EDITOR)

    assert [to for to, _ in subjects(desk)] == ["post@kom.example"]
    feedback = GiveFeedback(slug=slug, feedback=OwnFeedback(useful=3, text="Fullt."))
    assert desk.refused(feedback, firm("vent")) == "SeminarNotHeld"


def test_feedback_is_per_user_and_not_overwritten_once_settled(desk: Desk) -> None:
    slug = publish(desk, plan())
    come(desk, slug, 2)
    hold(desk)
    first = OwnFeedback(useful=2, text="For langt.")
    desk.ask(GiveFeedback(slug=slug, feedback=first), firm())
    (said,) = desk.ask(ListRemarks(slug=slug), EDITOR).items
    desk.ask(AnswerRemark(slug=slug, remark_id=said.remark_id, is_public=True), EDITOR)

    more = OwnFeedback(useful=4, text="God lunsj.")
    desk.ask(GiveFeedback(slug=slug, feedback=more), firm())

    remarks = desk.ask(ListRemarks(slug=slug), EDITOR).items
    assert [each.text for each in remarks] == ["God lunsj.", "For langt."]
    seen = desk.ask(GetSeminar(utility=UTILITY, slug=slug), firm(user_id="odd"))
    assert (seen.feedback, seen.answers) == (None, []), "without an answer nothing is public"
