"""Reminders of permit obligations, before the due date and when overdue."""

from __future__ import annotations

from services.cases.contract.events.duties import DutyAnswered, DutyReminded
from tests.storage.notify.case_events import FIRM_EMAIL, NUMBER, approved, happened, local
from tests.storage.notify.driver import NORAS_EMAIL, NORAS_MOBILE, Driver

REPORT = {"nb": "Årsrapport for utskilleren", "nn": "Årsrapport", "en": "Yearly report"}


def _reminded(*, late: bool) -> DutyReminded:
    due_at = local(2027, 9, 7, 22)  # midnight in Oslo: the 7th is the last day
    return happened(
        DutyReminded,
        status="closed",
        waiting_on="nobody",
        label=REPORT,
        late=late,
        due_at=due_at,
        revision=7 if late else 6,
    )


def test_the_contact_is_reminded_and_the_firm_too_when_it_is_late(driver: Driver) -> None:
    """The reminder is also sent for a closed case, because the obligation outlasts it."""
    driver.know_nora()
    driver.consume(approved())
    driver.deliver()
    driver.post.mails.clear()
    driver.consume(_reminded(late=False))
    driver.deliver()
    [(to, mail)] = driver.post.mails
    assert (to, NUMBER in mail.subject) == (NORAS_EMAIL, True)
    assert REPORT["nb"] in mail.text
    assert "7. september 2027" in mail.text
    driver.consume(_reminded(late=True))
    driver.deliver()
    assert {to for to, _ in driver.post.mails[1:]} == {NORAS_EMAIL, FIRM_EMAIL}
    texts = [text for to, text in driver.telephone.texts if to == NORAS_MOBILE]
    assert [REPORT["nb"] in text for text in texts[-2:]] == [True, True]
    driver.consume(happened(DutyAnswered, label=REPORT, next_due_at=None, revision=8))
    driver.deliver()
    assert len(driver.post.mails) == 3, "the utility finds answers where it looks for them"
