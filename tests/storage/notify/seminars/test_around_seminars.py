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
from services.notify.contract.types.seminars import OwnFeedback
from services.notify.delivery.store import deliveries
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.seminars import sweeps as seminars_sweeps
from services.notify.seminars.operations.seminars import get_seminar
from tests.storage.notify.case_events import approved, registered
from tests.storage.notify.desk import OTHER_UTILITY, SYSTEM, UTILITY, Desk, staff
from tests.storage.notify.seminars.builders import (
    ANSWER_BY,
    DAY,
    EDITOR,
    MORNING,
    come,
    firm,
    plan,
    publish,
)

NORA = firm(user_id="nora")


def subjects(desk: Desk) -> list[tuple[str, str]]:
    """Return recipient and subject of the mails sent since the last call."""
    desk.deliver()
    sent = [(to, mail.subject) for to, mail in desk.post.mails]
    desk.post.mails.clear()
    return sorted(sent)


def hold(desk: Desk) -> None:
    """Advance the clock past the end of the seminar."""
    over = at_local_time(DAY, MORNING["ends"])
    desk.later(seconds=(over - clock.now()).total_seconds() + 4 * 3600)


def test_firms_of_the_professions_are_invited_once_unless_they_said_no(desk: Desk) -> None:
    desk.know_nora()
    for name, profession in (
        ("ror", "rorlegger"),
        ("grav", "entreprenor"),
        ("rad", "konsulent"),
        ("nei", "rorlegger"),
    ):
        own = {"firm_id": name, "professions": [profession], "language": "nb"}
        emails = {"post": f"post@{name}.example"}
        desk.hear(approved(**own, emails=emails))
    neighbours = approved(firm_id="nabo", emails={"post": "post@nabo.example"})
    desk.hear(registered())
    desk.hear(neighbours, utility=OTHER_UTILITY)
    subjects(desk)
    no_thanks = firm("nei")
    assert not desk.ask(ChooseSeminarMail(wanted=False), no_thanks).wanted
    desk.ask(ChooseSeminarMail(wanted=True), firm("grav"))
    for name, wanted in (("nei", True), ("ror", False)):  # applies only to the other utility
        desk.ask(ChooseSeminarMail(wanted=wanted), firm(name, utility=OTHER_UTILITY))
    slug = publish(desk, plan(slots=[MORNING]))
    invite, reading = InviteToSeminar(slug=slug), GetSeminar(utility=UTILITY, slug=slug)
    desk_view = desk.ask(reading, EDITOR).desk
    assert desk_view
    assert (desk_view.invited, desk_view.to_invite) == (0, 2)
    invited = desk.ask(invite, EDITOR).desk
    assert invited
    assert (invited.invited, invited.to_invite) == (2, 0)
    assert subjects(desk) == [
        ("post@grav.example", "Invitasjon: Fagdag på Kaien"),
        ("post@ror.example", "Invitasjon: Fagdag på Kaien"),
    ]
    assert desk.ask(ChooseSeminarMail(wanted=True), no_thanks).wanted
    assert desk.ask(GetSeminarMail(), no_thanks).wanted
    desk.ask(invite, EDITOR)
    assert subjects(desk) == [("post@nei.example", "Invitasjon: Fagdag på Kaien")]
    reader = firm(roles=frozenset({"reader"}))
    assert desk.refused(ChooseSeminarMail(wanted=False), reader) == "RoleMissing"
    hold(desk)
    assert desk.refused(invite, EDITOR) == "SignUpClosed"
    assert [facts for _, facts in desk.trail("seminar_invitation")] == [{"firms": 2}, {"firms": 1}]
    assert [facts["wanted"] for _, facts in desk.trail("seminar_mail_chosen")] == [
        False,
        True,
        True,
    ]


def test_unanswered_invitation_gets_one_reminder_with_a_decline_link(desk: Desk) -> None:
    desk.know_nora()
    for name in ("svarer", "glemmer", "orker-ikke"):
        emails = {"post": f"post@{name}.example"}
        desk.hear(approved(firm_id=name, professions=["rorlegger"], language="nb", emails=emails))
    subjects(desk)
    slug = publish(desk, plan(slots=[MORNING]))
    desk.ask(InviteToSeminar(slug=slug), EDITOR)
    desk.deliver()
    stop = next(mail.stop for to, mail in desk.post.mails if to == "post@orker-ikke.example")
    secret = stop.rpartition("/")[2]
    assert desk.refused(EndSeminarMail(secret=f"{secret[:-1]}-")) == "InvitationLinkUnknown"
    for _ in range(2):
        desk.ask(EndSeminarMail(secret=secret))
    assert not desk.ask(GetSeminarMail(), firm("orker-ikke")).wanted
    assert desk.trail("seminar_mail") == [("seminar_mail_chosen", {"wanted": False})]
    come(desk, slug, 1, "svarer")
    subjects(desk)

    def reminded() -> list[tuple[str, str]]:
        with begin(SYSTEM) as work:
            seminars_sweeps.remind_invited_firms(work)
        return subjects(desk)

    assert reminded() == []
    desk.later(days=(ANSWER_BY - clock.today()).days - 5)
    assert reminded() == []
    desk.later(days=3)
    assert reminded() == [("post@glemmer.example", "Husk å melde på: Fagdag på Kaien")]
    assert reminded() == []


def test_firm_invited_less_than_four_days_ago_is_not_reminded(known: Desk) -> None:
    slug = publish(known, plan(answer_by=clock.today() + timedelta(days=6)))
    known.ask(InviteToSeminar(slug=slug), EDITOR)
    for hours, reminded in ((95, 0), (2, 1)):
        known.later(hours=hours)
        with begin(SYSTEM) as work:
            assert seminars_sweeps.remind_invited_firms(work) == reminded


def test_firm_lists_the_seminars_where_it_has_seats(desk: Desk) -> None:
    slug = publish(desk, plan(slots=[{**MORNING, "capacity": 2}]))
    for name in ("kom", "vent"):
        come(desk, slug, 2, name)
    come(desk, publish(desk, plan(day=DAY + timedelta(days=1))), 2, "kom")
    asked = ListOwnSeminars(after=clock.today(), before=DAY)
    for name, found in (("kom", [slug]), ("vent", [])):
        assert [each.slug for each in desk.ask(asked, firm(name)).items] == found
    assert desk.ask(asked, firm("kom", utility=OTHER_UTILITY)).items == []


def test_attendees_are_reminded_and_names_purged_after_three_months(
    known: Desk,
) -> None:
    slug = publish(known, plan(slots=[{**MORNING, "capacity": 4}]))
    known.ask(SignUpForSeminar(slug=slug, slot=1, headcount=4, names=["Ada"], needs="Rampe"), NORA)
    come(known, slug, 1, "ny")
    known.hear(approved(firm_id="ny", emails={"post": "post@ny.example"}))
    subjects(known)

    def swept() -> tuple[int, int]:
        with begin(SYSTEM) as work:
            return seminars_sweeps.remind_of_seminars(work), seminars_sweeps.forget_seminar_guests(
                work
            )

    assert swept() == (0, 0)
    begins = at_local_time(DAY, MORNING["starts"])
    known.later(seconds=(begins - clock.now()).total_seconds() - 23 * 3600)
    assert swept() == (1, 0)
    assert swept() == (0, 0)
    assert subjects(known) == [("nora@muffe.example", "Snart: Fagdag på Kaien")]
    known.later(days=95)
    assert swept() == (0, 1)
    (row, _) = known.ask(ListSignUps(slug=slug), EDITOR).items
    assert (row.names, row.needs, row.headcount) == ([], "", 4)


def test_attendance_is_recorded(desk: Desk) -> None:
    slug = publish(desk, plan())
    come(desk, slug, 4)
    (row,) = desk.ask(ListSignUps(slug=slug), EDITOR).items
    counted = RecordAttendance(slug=slug, slot=1, sign_up_id=row.sign_up_id, came=3)
    desk.ask(counted, EDITOR)
    desk.ask(RecordAttendance(slug=slug, slot=1, came=2), EDITOR)
    assert desk.ask(counted.model_copy(update={"came": 4}), EDITOR).slots[0].came == 6
    elsewhere = counted.model_copy(update={"slot": 2})
    assert desk.refused(elsewhere, EDITOR) == "SeminarNotFound"
    assert desk.refused(counted, staff("caseworker")) == "RoleMissing"
    counts = [facts for _, facts in desk.trail("seminar_attendance_counted")]
    assert counts == [{"slot": 1, "came": came} for came in (3, 5, 6)]


@pytest.fixture
def held(known: Desk) -> str:
    """The slug of a past seminar that Nora's firm attended and sent a question to."""
    slug = publish(known, plan())
    asked = SignUpForSeminar(slug=slug, slot=1, headcount=2, questions="Hva med vannmålere?")
    known.ask(asked, NORA)
    thanks = ThankForSeminar(slug=slug, thanks={"nb": "Takk til alle."})
    assert known.refused(thanks, EDITOR) == "SeminarNotHeld"
    hold(known)
    subjects(known)
    return slug


def test_attendees_are_thanked_once(known: Desk, held: str) -> None:
    for words in ("Takk til alle.", "Takk til alle som kom."):
        known.ask(ThankForSeminar(slug=held, thanks={"nb": words}), EDITOR)
    assert subjects(known) == [("nora@muffe.example", "Takk for oppmøtet: Fagdag på Kaien")]
    trail = known.ask(ListTrail(), staff("auditor")).items
    done = [each.tag for each in trail if each.tag.startswith("seminar_thanks")]
    assert sorted(done) == ["seminar_thanks", "seminar_thanks_corrected"]
    seen = known.ask(GetSeminar(utility=UTILITY, slug=held))
    assert seen.thanks == {"nb": "Takk til alle som kom."}
    late = ThankForSeminar(slug=held, thanks={"nb": "Takk."}, seen=f"{seen.revision - 1}")
    assert known.refused(late, EDITOR) == "Overtaken"
    with pytest.raises(InvalidRequest) as said:
        known.ask(ThankForSeminar(slug=held, thanks={"en": "Thank you."}), EDITOR)
    assert [each.field for each in said.value.errors] == ["thanks.nb"]


def test_presentations_and_photos_appear_on_the_seminar_page(known: Desk, held: str) -> None:
    page = f"seminar:{held}"
    known.ask(PutAttachment(shown_on=page, document_id="slides", caption={"nb": "Det nye"}), EDITOR)
    known.ask(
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
        known.hear(file)
    seen = known.ask(GetSeminar(utility=UTILITY, slug=held)).files
    assert [(file.kind, file.caption["nb"]) for file in seen] == [
        ("attachment", "Det nye"),
        ("picture", "Mange kom"),
    ]
    assert known.emitted("public_files_changed")[-1]["public_since"]


def test_questions_and_feedback_are_followed_up_until_each_is_settled(
    known: Desk, held: str
) -> None:
    for useful in (2, 4):
        feedback = OwnFeedback(useful=useful, text="Mer om sluttdokumentasjon.")
        seen = known.ask(GiveFeedback(slug=held, feedback=feedback), NORA)
    assert seen.feedback == feedback
    assert known.refused(GiveFeedback(slug=held, feedback=feedback), firm("ny")) == "SeminarNotHeld"
    question, said = known.ask(ListRemarks(slug=held), EDITOR).items
    assert [(each.useful, each.text) for each in (question, said)] == [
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
    known.ask(answer, EDITOR)
    assert known.refused(answer, EDITOR) == "RemarkNotFound"
    known.ask(AnswerRemark(slug=held, remark_id=said.remark_id), EDITOR)
    assert subjects(known) == [("nora@muffe.example", "Svar fra oss: Fagdag på Kaien")]
    left = known.ask(ListRemarks(slug=held), EDITOR).items
    assert all(each.settled_by for each in left)
    (shown,) = known.ask(GetSeminar(utility=UTILITY, slug=held)).answers
    assert (shown.question, shown.answer) == ("Hva med vannmålere?", "De bestilles her.")
    own = {entry.what for entry in known.ask(ExportMine(), NORA).items}
    assert {"sign_up", "remark"} <= own
    assert known.ask(ExportMine(), firm(user_id="odd")).items == []
    elsewhere = known.ask(ExportMine(), firm(user_id="nora", utility=OTHER_UTILITY)).items
    assert not {"sign_up", "remark"} & {entry.what for entry in elsewhere}
    assert [facts for _, facts in known.trail("seminar_feedback")] == [{"useful": 2}, {"useful": 4}]
    assert [facts["answered"] for _, facts in known.trail("seminar_remark")] == [True, False]


def test_counting_the_invited_reads_none_of_the_other_deliveries(desk: Desk) -> None:
    """The count runs after each change, while sign-ups wait for the seminar's lock."""
    slug = publish(desk, plan(slots=[MORNING]))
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
