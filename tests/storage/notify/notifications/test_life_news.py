"""Notifications about deadlines, case endings and appeals."""

from __future__ import annotations

import pytest

from services.cases.contract.events.appeals import AppealHandled, CaseAppealed
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.decisions import DecisionCorrected, DecisionReminded
from services.cases.contract.events.deficiencies import (
    AnswerDateSet,
    ItemsWaived,
    LetterExtended,
    SupplementSent,
)
from services.cases.contract.events.drafts import DraftExpiring
from services.cases.contract.events.endings import (
    CaseClosed,
    CaseClosedUnanswered,
    CaseReopened,
)
from services.cases.contract.events.waiting import (
    CaseExtended,
    CaseLapsed,
    InterimAnswerGiven,
    LapseWarned,
    LetterReminded,
    WorkStarted,
)
from tests.storage.notify.case_events import CASE, FIRM_EMAIL, ITEMS, NUMBER, happened, local
from tests.storage.notify.driver import NORAS_EMAIL, NORAS_MOBILE, Driver

DAY = local(2026, 9, 17, 22)


def _mailed(driver: Driver) -> dict[str, str]:
    driver.deliver()
    return {to: f"{mail.subject}\n{mail.text}" for to, mail in driver.post.mails}


def _reminded(when: str) -> LetterReminded:
    return happened(
        LetterReminded,
        status="information_requested",
        waiting_on="firm",
        letter=1,
        when=when,
        due_at=DAY,
        closes_after=local(2026, 10, 1, 22) if when == "overdue" else None,
    )


@pytest.mark.parametrize(
    ("event", "said"),
    [
        (
            happened(CaseExtended, expected_by=DAY, reason="Vi venter på kartet"),
            ["senest 17. september 2026", "Vi venter på kartet"],
        ),
        (
            happened(
                ItemsWaived,
                status="information_requested",
                letter=1,
                items=ITEMS[:1],
                reason="Vi har kartet",
                due_at=DAY,
            ),
            ["1. Situasjonsplan mangler", "Vi har kartet", "resten", "til og med 17. september"],
        ),
        (
            happened(ItemsWaived, letter=1, items=ITEMS, reason="Vi har kartet", due_at=DAY),
            ["2. Oppgi rørdimensjon", "Dere trenger ikke gjøre noe nå."],
        ),
        (
            happened(
                LetterExtended,
                letter=1,
                severity="minor",
                due_at=DAY,
                items=ITEMS,
                added_items=[2],
                added_files=1,
            ),
            ["2. Oppgi rørdimensjon", "Nye vedlegg: 1", "til og med 17. september 2026"],
        ),
        (
            happened(AnswerDateSet, letter=1, due_at=DAY, reason="Dere ba om mer tid"),
            ["Ny svarfrist", "til og med 17. september 2026", "Dere ba om mer tid"],
        ),
        (
            happened(
                DecisionCorrected,
                status="approved",
                outcome="approved",
                conditions=[],
                text="Greit",
                decided_by={"person_id": "grete", "name": "Grete"},
                decided_at=DAY,
                appeal_until=DAY,
                reason="Feil gårdsnummer",
                corrected_by={"person_id": "grete", "name": "Grete"},
                corrected_at=DAY,
                appeal_anew=False,
            ),
            ["Rettet vedtak", "Feil gårdsnummer", "erstatter det første", "17. september"],
        ),
        (
            happened(
                InterimAnswerGiven, received_at=DAY, expected_by=DAY, given_at=DAY.replace(day=1)
            ),
            ["Foreløpig svar", "senest 17. september 2026"],
        ),
        (
            happened(InterimAnswerGiven, received_at=DAY, expected_by=DAY, given_at=DAY),
            ["så snart saken er behandlet"],
        ),
        (
            happened(InterimAnswerGiven, received_at=DAY, expected_by=None, given_at=DAY),
            ["så snart saken er behandlet"],
        ),
        (happened(CaseClosed, status="closed", reason="Tatt til etterretning"), ["etterretning"]),
        (happened(CaseReopened, reason="Feil faktum"), ["åpnet", "Feil faktum"]),
        (
            happened(CaseReopened, reason="Feil", acceptance_undone=True, fee_credited=True),
            ["Ikke start arbeid", "Gebyret er kreditert"],
        ),
        (
            happened(
                CaseClosedUnanswered,
                status="closed_unanswered",
                letter=1,
                asked_at=DAY,
                due_at=DAY,
                closed_at=DAY,
                reason="Ikke fulgt opp",
            ),
            ["uten svar", "Ikke fulgt opp", "ny søknad"],
        ),
        (
            happened(LapseWarned, status="approved", lapses_at=DAY),
            ["til og med 17. september 2026", "Meld oppstart"],
        ),
        (
            happened(DecisionReminded, status="approved", issued_at=DAY),
            ["Ingen i foretaket har åpnet vedtaksbrevet", "september 2026"],
        ),
        (happened(CaseLapsed, status="lapsed", lapsed_at=DAY), ["saken er falt bort"]),
        (
            happened(AppealHandled, step="sent_on", reason="Vi står fast", body=None),
            ["sendt til klageinstansen", "Vi står fast"],
        ),
    ],
    ids=lambda value: type(value).__name__ if isinstance(value, CaseEvent) else "",
)
def test_firm_is_notified_once(known: Driver, event: CaseEvent, said: list[str]) -> None:
    envelope = known.consume(event)
    known.react(event, envelope)
    mails = _mailed(known)
    assert set(mails) == {NORAS_EMAIL, FIRM_EMAIL}
    assert len(known.post.mails) == 2
    for words in (NUMBER, f"/saker/{CASE}", *said):
        assert words in mails[NORAS_EMAIL]


def test_start_of_work_sends_no_mail(known: Driver) -> None:
    known.consume(happened(WorkStarted, status="approved"))
    assert _mailed(known) == {}


@pytest.mark.parametrize("when", ["before", "overdue"])
def test_a_reminder_goes_out_while_the_letter_waits(known: Driver, when: str) -> None:
    known.consume(_reminded(when))
    mails = _mailed(known)
    assert "til og med 17. september 2026" in mails[NORAS_EMAIL]
    assert ("til og med 1. oktober 2026" in mails[NORAS_EMAIL]) == (when == "overdue")
    assert [to for to, _ in known.telephone.texts] == [NORAS_MOBILE]


def test_reminder_is_dropped_if_the_firm_answers_before_it_is_sent(known: Driver) -> None:
    known.consume(_reminded("before"))
    known.consume(
        happened(
            SupplementSent,
            revision=6,
            status="supplemented",
            letter=1,
            complete=True,
            document_ids=[],
            caseworker=None,
        )
    )
    assert _mailed(known) == {}
    assert known.telephone.texts == []
    reminders = [row for row in known.deliveries() if row.message == "letter_reminder"]
    assert {row.state for row in reminders} == {"expired"}


@pytest.mark.parametrize("late", [True, False])
def test_both_sides_are_mailed_about_an_appeal(known: Driver, *, late: bool) -> None:
    known.consume(
        happened(
            CaseAppealed,
            status="appealed",
            text="Feil avstand",
            document_ids=[],
            received_at=DAY,
            appeal_until=DAY,
            late=late,
            body=None,
        )
    )
    mails = _mailed(known)
    assert set(mails) == {NORAS_EMAIL, FIRM_EMAIL, "sara@vann.example"}
    assert all(
        ("etter at klagefristen" in text) == late for to, text in mails.items() if to != FIRM_EMAIL
    )
    assert "Feil avstand" not in "".join(mails.values()), "what was written stays in the portal"


def test_expiring_draft_is_notified_by_mail_only(known: Driver) -> None:
    forgotten = happened(DraftExpiring, status="draft", revision=900, expires_at=DAY)
    known.consume(forgotten)
    mails = _mailed(known)
    assert set(mails) == {NORAS_EMAIL, FIRM_EMAIL}
    assert "slettes 18. september 2026" in mails[NORAS_EMAIL]
    assert known.telephone.texts == []
