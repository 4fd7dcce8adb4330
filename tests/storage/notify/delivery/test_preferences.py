"""Notification preferences apply to optional messages; mandatory ones are always sent."""

from __future__ import annotations

from datetime import time

from services.cases.contract.events.deficiencies import SupplementAccepted
from services.cases.contract.events.dialogue import MessagesWaiting
from services.cases.contract.events.endings import CaseClosed
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.notify.contract.operations.preferences import (
    GetPreferences,
    MuteCase,
    SetPreferences,
)
from services.notify.delivery import sweeps as delivery_sweeps
from services.notify.delivery.model.preferences import Gathered
from services.notify.delivery.store import preferences
from services.notify.settings import TextHours
from tests.storage.notify.case_events import CASE, NUMBER, happened
from tests.storage.notify.delivery.test_nights import wait_until
from tests.storage.notify.driver import (
    NORA,
    NORAS_EMAIL,
    OTHER_UTILITY,
    SYSTEM,
    UTILITY,
    Driver,
    staff,
)
from tests.storage.notify.locks import locked

AS_NORA = Actor(audience="contractor", user_id=NORA, name="Nora", firm_id="muffe", utility=UTILITY)


def new_notifications(driver: Driver) -> tuple[list[str], int]:
    """Return the subjects of Nora's mails and the SMS count since the last call."""
    driver.deliver()
    subjects = [mail.subject for to, mail in driver.post.mails if to == NORAS_EMAIL]
    texts = len(driver.telephone.texts)
    driver.post.mails.clear()
    driver.telephone.texts.clear()
    return subjects, texts


def test_optional_sms_can_be_turned_off(known: Driver) -> None:
    waiting = happened(MessagesWaiting, to="firm", count=1)
    known.telephone.texts.clear()
    known.consume(waiting)
    subjects, texts = new_notifications(known)
    assert (len(subjects), texts) == (1, 1)
    known.request(SetPreferences(texts=False), AS_NORA)
    known.consume(waiting)
    assert new_notifications(known) == (subjects, 0)
    assert known.audit_log("preferences") == [("preferences_set", {})]


def test_muted_case_sends_only_mandatory_messages(known: Driver) -> None:
    accepted = happened(SupplementAccepted, letter=1)
    known.consume(accepted)
    assert len(new_notifications(known)[0]) == 1
    muted = known.request(MuteCase(case_id=CASE), AS_NORA).muted
    assert [each.number for each in muted] == [NUMBER]
    known.consume(accepted)
    assert new_notifications(known)[0] == []
    known.consume(happened(CaseClosed, status="closed", reason="Ferdig."))
    assert len(new_notifications(known)[0]) == 1
    always = known.request(GetPreferences(), AS_NORA).always
    assert "case_closed" in always
    assert not {"firm_approved", "login_code", "supplement_accepted"} & {*always}
    assert known.request(MuteCase(case_id=CASE, muted=False), AS_NORA).muted == []
    known.consume(accepted)
    assert len(new_notifications(known)[0]) == 1


def test_digest_is_sent_on_the_next_working_day(known: Driver) -> None:
    known.request(SetPreferences(gathered=True), AS_NORA)
    for letter in (1, 2):
        known.consume(happened(SupplementAccepted, letter=letter))
    assert new_notifications(known)[0] == []
    with begin(SYSTEM) as work:
        assert delivery_sweeps.send_digests(work) == 0
    for _ in range(10):  # enough to pass Christmas or Easter
        wait_until(known, time(7, 0, 1))
        with begin(SYSTEM) as work:
            if delivery_sweeps.send_digests(work):
                break
    known.deliver()
    [(to, mail)] = known.post.mails
    assert to == NORAS_EMAIL
    assert mail.text.count(f"/saker/{CASE}") == 2


def test_muting_another_firms_case_does_not_reveal_its_number(known: Driver) -> None:
    known.consume(happened(SupplementAccepted, letter=1))
    for actor, number in (
        (staff("caseworker"), NUMBER),
        (staff("caseworker", utility=OTHER_UTILITY), ""),
        (AS_NORA.model_copy(update={"firm_id": "sluk"}), ""),
    ):
        assert [each.number for each in known.request(MuteCase(case_id=CASE), actor).muted] == [
            number
        ]


def test_the_sites_quiet_hours_apply_also_after_muting_a_case(known: Driver, monkeypatch) -> None:
    hours = TextHours(texts_from_hour=9, texts_until_hour=18)
    monkeypatch.setattr(preferences, "text_hours", lambda: hours)

    for request in (GetPreferences(), MuteCase(case_id=CASE)):
        wishes = known.request(request, AS_NORA).wishes
        assert (wishes.quiet_until, wishes.quiet_from) == (9, 18)


def test_digest_that_another_worker_has_locked_is_skipped(known: Driver) -> None:
    known.request(SetPreferences(gathered=True), AS_NORA)
    known.consume(happened(SupplementAccepted, letter=1))
    known.later(days=10)
    with locked(Gathered), begin(SYSTEM) as work:
        assert delivery_sweeps.send_digests(work) == 0
    with begin(SYSTEM) as work:
        assert delivery_sweeps.send_digests(work) == 1


def test_mail_about_new_work_is_a_choice_for_staff_only(driver: Driver) -> None:
    driver.know_nora(person_id="vakt", staff_of=[UTILITY], staff_roles=["caseworker"])
    assert driver.request(GetPreferences(), staff("caseworker")).wishes.new_work is True
    assert driver.request(GetPreferences(), AS_NORA).wishes.new_work is None
