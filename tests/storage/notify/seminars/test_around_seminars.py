"""Seminar invitations, reminders, attendance, thanks, questions and feedback."""

from __future__ import annotations

from datetime import timedelta

import pytest
from sqlalchemy import text

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import InvalidRequest
from services.chassis.norway import at_local_time
from services.documents.contract.events import PublicFileInspected
from services.notify.contract.operations.housekeeping import ExportMine, ListTrail
from services.notify.contract.operations.public_files import PutAttachment, PutPicture
from services.notify.contract.operations.seminar_invitations import (
    ChooseSeminarMail,
    EndSeminarMail,
    GetSeminarMail,
    InviteToSeminar,
)
from services.notify.contract.operations.seminar_remarks import (
    AnswerRemark,
    GiveFeedback,
    ListRemarks,
)
from services.notify.contract.operations.seminars import GetSeminar, ThankForSeminar
from services.notify.contract.operations.sign_ups import (
    ListOwnSeminars,
    ListSignUps,
    RecordAttendance,
    SignUpForSeminar,
)
from services.notify.contract.operations.waiting_work import GetWaitingWork
from services.notify.contract.types.seminars import OwnFeedback
from services.notify.delivery.store import deliveries
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.seminars import sweeps as seminars_sweeps
from services.notify.seminars.model import SeminarSlot
from services.notify.seminars.operations.seminars import get_seminar
from tests.storage.notify.case_events import approved, registered
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, UTILITY, Driver, staff
from tests.storage.notify.locks import locked
from tests.storage.notify.seminars.builders import (
    ANSWER_BY,
    DAY,
    EDITOR,
    MORNING,
    firm,
    plan,
    publish,
    sign_firm_up,
)

NORA = firm(user_id="nora")


def subjects(driver: Driver) -> list[tuple[str, str]]:
    """Return recipient and subject of the mails sent since the last call."""
    driver.deliver()
    sent = [(to, mail.subject) for to, mail in driver.post.mails]
    driver.post.mails.clear()
    return sorted(sent)


def hold(driver: Driver) -> None:
    """Advance the clock past the end of the seminar."""
    over = at_local_time(DAY, MORNING["ends"])
    driver.later(seconds=(over - clock.now()).total_seconds() + 4 * 3600)


def test_firms_of_the_professions_are_invited_once_unless_they_said_no(driver: Driver) -> None:
    driver.know_nora()
    for name, profession in (
        ("ror", "rorlegger"),
        ("grav", "entreprenor"),
        ("rad", "konsulent"),
        ("nei", "rorlegger"),
    ):
        own = {"firm_id": name, "professions": [profession], "language": "nb"}
        emails = {"post": f"post@{name}.example"}
        driver.consume(approved(**own, emails=emails))
    neighbours = approved(firm_id="nabo", emails={"post": "post@nabo.example"})
    driver.consume(registered())
    driver.consume(neighbours, utility=OTHER_UTILITY)
    subjects(driver)
    no_thanks = firm("nei")
    assert not driver.request(ChooseSeminarMail(wanted=False), no_thanks).wanted
    driver.request(ChooseSeminarMail(wanted=True), firm("grav"))
    for name, wanted in (("nei", True), ("ror", False)):  # applies only to the other utility
        driver.request(ChooseSeminarMail(wanted=wanted), firm(name, utility=OTHER_UTILITY))
    slug = publish(driver, plan(slots=[MORNING]))
    invite, reading = InviteToSeminar(slug=slug), GetSeminar(utility=UTILITY, slug=slug)
    desk_view = driver.request(reading, EDITOR).desk
    assert desk_view
    assert (desk_view.invited, desk_view.to_invite) == (0, 2)
    invited = driver.request(invite, EDITOR).desk
    assert invited
    assert (invited.invited, invited.to_invite) == (2, 0)
    assert subjects(driver) == [
        ("post@grav.example", "Invitasjon: Fagdag på Kaien"),
        ("post@ror.example", "Invitasjon: Fagdag på Kaien"),
    ]
    assert driver.request(ChooseSeminarMail(wanted=True), no_thanks).wanted
    assert driver.request(GetSeminarMail(), no_thanks).wanted
    driver.request(invite, EDITOR)
    assert subjects(driver) == [("post@nei.example", "Invitasjon: Fagdag på Kaien")]
    reader = firm(roles=frozenset({"reader"}))
    assert driver.refused(ChooseSeminarMail(wanted=False), reader) == "RoleMissing"
    hold(driver)
    assert driver.refused(invite, EDITOR) == "SignUpClosed"
    assert [facts for _, facts in driver.audit_log("seminar_invitation")] == [
        {"firms": 2},
        {"firms": 1},
    ]
    assert [facts["wanted"] for _, facts in driver.audit_log("seminar_mail_chosen")] == [
        False,
        True,
        True,
    ]


def test_unanswered_invitation_gets_one_reminder_with_a_decline_link(driver: Driver) -> None:
    driver.know_nora()
    for name in ("svarer", "glemmer", "orker-ikke"):
        emails = {"post": f"post@{name}.example"}
        driver.consume(
            approved(firm_id=name, professions=["rorlegger"], language="nb", emails=emails)
        )
    subjects(driver)
    slug = publish(driver, plan(slots=[MORNING]))
    driver.request(InviteToSeminar(slug=slug), EDITOR)
    driver.deliver()
    stop = next(mail.stop for to, mail in driver.post.mails if to == "post@orker-ikke.example")
    secret = stop.rpartition("/")[2]
    assert driver.refused(EndSeminarMail(secret=f"{secret[:-1]}-")) == "InvitationLinkUnknown"
    for _ in range(2):
        driver.request(EndSeminarMail(secret=secret))
    assert not driver.request(GetSeminarMail(), firm("orker-ikke")).wanted
    assert driver.audit_log("seminar_mail") == [("seminar_mail_chosen", {"wanted": False})]
    sign_firm_up(driver, slug, 1, "svarer")
    subjects(driver)

    def reminded() -> list[tuple[str, str]]:
        with begin(SYSTEM) as work:
            seminars_sweeps.remind_invited_firms(work)
        return subjects(driver)

    assert reminded() == []
    driver.later(days=(ANSWER_BY - clock.today()).days - 5)
    assert reminded() == []
    driver.later(days=3)
    assert reminded() == [("post@glemmer.example", "Husk å melde på: Fagdag på Kaien")]
    assert reminded() == []


def test_firm_invited_less_than_four_days_ago_is_not_reminded(known: Driver) -> None:
    slug = publish(known, plan(answer_by=clock.today() + timedelta(days=6)))
    known.request(InviteToSeminar(slug=slug), EDITOR)
    for hours, reminded in ((95, 0), (2, 1)):
        known.later(hours=hours)
        with begin(SYSTEM) as work:
            assert seminars_sweeps.remind_invited_firms(work) == reminded


def test_firm_lists_the_seminars_where_it_has_seats(driver: Driver) -> None:
    slug = publish(driver, plan(slots=[{**MORNING, "capacity": 2}]))
    for name in ("kom", "vent"):
        sign_firm_up(driver, slug, 2, name)
    sign_firm_up(driver, publish(driver, plan(day=DAY + timedelta(days=1))), 2, "kom")
    request = ListOwnSeminars(after=clock.today(), before=DAY)
    for name, found in (("kom", [slug]), ("vent", [])):
        assert [each.slug for each in driver.request(request, firm(name)).items] == found
    assert driver.request(request, firm("kom", utility=OTHER_UTILITY)).items == []


def test_attendees_are_reminded_and_names_purged_after_three_months(
    known: Driver,
) -> None:
    slug = publish(known, plan(slots=[{**MORNING, "capacity": 4}]))
    known.request(
        SignUpForSeminar(slug=slug, slot=1, headcount=4, names=["Ada"], needs="Rampe"), NORA
    )
    sign_firm_up(known, slug, 1, "ny")
    known.consume(approved(firm_id="ny", emails={"post": "post@ny.example"}))
    subjects(known)

    def swept() -> tuple[int, int]:
        with begin(SYSTEM) as work:
            return seminars_sweeps.remind_of_seminars(work), seminars_sweeps.purge_seminar_guests(
                work
            )

    assert swept() == (0, 0)
    begins = at_local_time(DAY, MORNING["starts"])
    known.later(seconds=(begins - clock.now()).total_seconds() - 25 * 3600)
    assert swept() == (0, 0)
    known.later(hours=2)
    with locked(SeminarSlot):
        assert swept() == (0, 0)
    assert swept() == (1, 0)
    assert swept() == (0, 0)
    assert subjects(known) == [("nora@muffe.example", "Snart: Fagdag på Kaien")]
    known.later(days=95)
    assert swept() == (0, 1)
    (row, _) = known.request(ListSignUps(slug=slug), EDITOR).items
    assert (row.names, row.needs, row.headcount) == ([], "", 4)


def test_attendance_is_recorded(driver: Driver) -> None:
    slug = publish(driver, plan())
    sign_firm_up(driver, slug, 4)
    (row,) = driver.request(ListSignUps(slug=slug), EDITOR).items
    counted = RecordAttendance(slug=slug, slot=1, sign_up_id=row.sign_up_id, came=3)
    driver.request(counted, EDITOR)
    driver.request(RecordAttendance(slug=slug, slot=1, came=2), EDITOR)
    assert driver.request(counted.model_copy(update={"came": 4}), EDITOR).slots[0].came == 6
    elsewhere = counted.model_copy(update={"slot": 2})
    assert driver.refused(elsewhere, EDITOR) == "SeminarNotFound"
    assert driver.refused(counted, staff("caseworker")) == "RoleMissing"
    counts = [facts for _, facts in driver.audit_log("seminar_attendance_counted")]
    assert counts == [{"slot": 1, "came": came} for came in (3, 5, 6)]


@pytest.fixture
def held(known: Driver) -> str:
    """The slug of a past seminar that Nora's firm attended and sent a question to."""
    slug = publish(known, plan())
    requested = SignUpForSeminar(slug=slug, slot=1, headcount=2, questions="Hva med vannmålere?")
    known.request(requested, NORA)
    thanks = ThankForSeminar(slug=slug, thanks={"nb": "Takk til alle."})
    assert known.refused(thanks, EDITOR) == "SeminarNotHeld"
    hold(known)
    subjects(known)
    return slug


def test_attendees_are_thanked_once(known: Driver, held: str) -> None:
    for words in ("Takk til alle.", "Takk til alle som kom."):
        known.request(ThankForSeminar(slug=held, thanks={"nb": words}), EDITOR)
    assert subjects(known) == [("nora@muffe.example", "Takk for oppmøtet: Fagdag på Kaien")]
    trail = known.request(ListTrail(), staff("auditor")).items
    done = [each.tag for each in trail if each.tag.startswith("seminar_thanks")]
    assert sorted(done) == ["seminar_thanks", "seminar_thanks_corrected"]
    seen = known.request(GetSeminar(utility=UTILITY, slug=held))
    assert seen.thanks == {"nb": "Takk til alle som kom."}
    late = ThankForSeminar(slug=held, thanks={"nb": "Takk."}, seen=f"{seen.revision - 1}")
    assert known.refused(late, EDITOR) == "Overtaken"
    with pytest.raises(InvalidRequest) as output:
        known.request(ThankForSeminar(slug=held, thanks={"en": "Thank you."}), EDITOR)
    assert [each.field for each in output.value.errors] == ["thanks.nb"]


def test_presentations_and_photos_appear_on_the_seminar_page(known: Driver, held: str) -> None:
    page = f"seminar:{held}"
    known.request(
        PutAttachment(shown_on=page, document_id="slides", caption={"nb": "Det nye"}), EDITOR
    )
    known.request(
        PutPicture(
            shown_on=page,
            document_id="photo",
            alt={"nb": "To foredragsholdere foran en full sal"},
            caption={"nb": "Mange kom"},
            credit="Ravn Redaktør",
        ),
        EDITOR,
    )
    for each in ("slides", "photo"):
        file = PublicFileInspected(document_id=each, filename=each, size=9, reason=None)
        known.consume(file)
    seen = known.request(GetSeminar(utility=UTILITY, slug=held)).files
    assert [(file.kind, file.caption["nb"]) for file in seen] == [
        ("attachment", "Det nye"),
        ("picture", "Mange kom"),
    ]
    assert known.emitted("public_files_changed")[-1]["public_since"]


def test_questions_and_feedback_are_followed_up_until_each_is_settled(
    known: Driver, held: str
) -> None:
    for useful in (2, 4):
        feedback = OwnFeedback(useful=useful, text="Mer om sluttdokumentasjon.")
        seen = known.request(GiveFeedback(slug=held, feedback=feedback), NORA)
    assert seen.feedback == feedback
    assert known.refused(GiveFeedback(slug=held, feedback=feedback), firm("ny")) == "SeminarNotHeld"
    question, output = known.request(ListRemarks(slug=held), EDITOR).items
    assert known.request(GetWaitingWork(), EDITOR).counts["remarks"] == 2
    assert [(each.useful, each.text) for each in (question, output)] == [
        (None, "Hva med vannmålere?"),
        (4, "Mer om sluttdokumentasjon."),
    ]
    answer = AnswerRemark(
        slug=held, remark_id=question.remark_id, answer="De bestilles her.", is_public=True
    )
    for other, code in (
        (staff("caseworker"), "RoleMissing"),
        (staff("editor", utility=OTHER_UTILITY), "SeminarNotFound"),
    ):
        assert known.refused(answer, other) == code
    known.request(answer, EDITOR)
    assert known.refused(answer, EDITOR) == "RemarkNotFound"
    known.request(AnswerRemark(slug=held, remark_id=output.remark_id), EDITOR)
    assert subjects(known) == [("nora@muffe.example", "Svar fra oss: Fagdag på Kaien")]
    assert known.request(GetWaitingWork(), EDITOR).counts["remarks"] == 0
    left = known.request(ListRemarks(slug=held), EDITOR).items
    assert all(each.settled_by for each in left)
    (shown,) = known.request(GetSeminar(utility=UTILITY, slug=held)).answers
    assert (shown.question, shown.answer) == ("Hva med vannmålere?", "De bestilles her.")
    own = {entry.what for entry in known.request(ExportMine(), NORA).items}
    assert {"sign_up", "remark"} <= own
    assert known.request(ExportMine(), firm(user_id="odd")).items == []
    elsewhere = known.request(ExportMine(), firm(user_id="nora", utility=OTHER_UTILITY)).items
    assert not {"sign_up", "remark"} & {entry.what for entry in elsewhere}
    assert [facts for _, facts in known.audit_log("seminar_feedback")] == [
        {"useful": 2},
        {"useful": 4},
    ]
    assert [facts["answered"] for _, facts in known.audit_log("seminar_remark")] == [True, False]


def test_counting_the_invited_reads_none_of_the_other_deliveries(driver: Driver) -> None:
    """The count runs after each change, while sign-ups wait for the seminar's lock."""
    slug = publish(driver, plan(slots=[MORNING]))
    others = [
        NewDelivery(f"news:{each}", "firm:ror", UTILITY, "email", "news", "bulk", "", "nb", {}, "")
        for each in range(3000)
    ]
    rows_read = text(
        "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables"
        " WHERE relname = 'delivery'"
    )
    with begin(EDITOR) as work:
        deliveries.add(work.session, others, work.now)
        work.session.execute(text("SET LOCAL enable_seqscan = off"))  # ignore statistics
        before = work.session.scalar(rows_read)
        assert get_seminar(GetSeminar(utility=UTILITY, slug=slug), work).desk
        assert work.session.scalar(rows_read) == before


def test_a_firm_that_is_invited_later_gets_its_own_reminder(known: Driver) -> None:
    slug = publish(known, plan(answer_by=clock.today() + timedelta(days=7)))
    known.request(InviteToSeminar(slug=slug), EDITOR)
    known.later(hours=30)
    emails = {"post": "post@sen.example"}
    known.consume(approved(firm_id="sen", professions=["rorlegger"], language="nb", emails=emails))
    known.request(InviteToSeminar(slug=slug), EDITOR)
    for hours, reminded in ((70, 1), (30, 1), (1, 0)):
        known.later(hours=hours)
        with begin(SYSTEM) as work:
            assert seminars_sweeps.remind_invited_firms(work) == reminded
