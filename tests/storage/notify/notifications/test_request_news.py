"""Messages about requests for more time and takeovers, and the link to the completion letter."""

from __future__ import annotations

from datetime import UTC, date, datetime
from typing import Any

import pytest

from services.cases.contract.events.completion import DocumentationApproved
from services.cases.contract.events.endings import CaseClosed
from services.cases.contract.events.firm_requests import (
    TakeoverRequested,
    TakeoverSettled,
    TimeRequested,
    TimeRequestSettled,
)
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.identity.contract.types.firms import FirmEmails
from tests.storage.notify.case_events import CASE, FIRM_EMAIL, approved, happened
from tests.storage.notify.driver import Driver
from tests.storage.notify.notifications.test_case_news import mailed
from tests.storage.notify.notifications.test_staff_news import SARA, colleague

AT = datetime(2026, 11, 2, 23, tzinfo=UTC)
SLUK = FirmRef(firm_id="sluk", name="Sluk AS", orgnr="312124718")
MUFFE = FirmRef(firm_id="muffe", name="Muffe & Sønn AS", orgnr="311153056")
BY_SLUK: dict[str, Any] = {"taken_by": SLUK, "asked_by": PersonRef(person_id="stig", name="Stig")}


def test_request_on_an_unassigned_case_goes_to_the_caseworkers(known: Driver) -> None:
    known.consume(colleague("sara", "caseworker"))
    requested = {
        "time_limit": "letter",
        "due_on": date(2026, 11, 2),
        "reason": "Se https://a.example",
    }
    known.consume(happened(TimeRequested, caseworker=None, **requested))
    mail = mailed(known)[SARA]
    assert "svarfristen på mangelbrevet til 2. november 2026" in mail
    assert "operator." in mail
    assert "https://a.example" not in mail


def test_firm_gets_the_answer_with_the_deadline_that_applies(known: Driver) -> None:
    answer = {
        "time_limit": "permit",
        "settled": "granted",
        "due_at": AT.replace(year=2099),
        "reason": "",
    }
    known.consume(happened(TimeRequestSettled, **answer))
    assert "er innvilga. Arbeidet må starte innan 2. november 2099." in mailed(known)[FIRM_EMAIL]


def test_firm_is_told_when_its_request_about_the_start_deadline_is_obsolete(known: Driver) -> None:
    answer = {"time_limit": "permit", "settled": "obsolete", "due_at": None, "reason": ""}
    known.consume(happened(TimeRequestSettled, **answer))
    assert "er ikkje lenger aktuell" in mailed(known)[FIRM_EMAIL]


def test_applicant_is_asked_for_consent_and_staff_are_notified_of_it(known: Driver) -> None:
    known.consume(colleague("sara", "caseworker"))
    known.consume(happened(TakeoverRequested, **BY_SLUK, reason="Avtalt", expires_at=AT))
    known.consume(happened(TakeoverSettled, **BY_SLUK, reason="", settled="granted"))
    mails = mailed(known)
    assert "/foresporsler" in mails[FIRM_EMAIL]
    assert "samtykket i at Sluk AS overtar" in mails[SARA]


def test_both_firms_are_notified_of_an_expired_takeover_request(known: Driver) -> None:
    known.consume(approved(firm_id="sluk", emails=FirmEmails(post="post@sluk.example")))
    mailed(known)
    known.post.mails.clear()
    known.consume(happened(TakeoverSettled, **BY_SLUK, reason="", settled="expired"))
    assert {FIRM_EMAIL, "post@sluk.example"} <= mailed(known).keys()


def test_declined_firm_learns_nothing_about_the_case(known: Driver) -> None:
    parties = {"firm": SLUK, "taken_by": MUFFE, "asked_by": PersonRef(person_id="nora", name="N")}
    known.consume(happened(TakeoverSettled, **parties, reason="Nei", settled="refused"))
    mail = mailed(known)[FIRM_EMAIL]
    assert "er avslått" in mail
    assert not any(secret in mail for secret in ("Storgata", "Sluk", "Røyrleggjarmelding"))


@pytest.mark.parametrize(
    ("event", "has_link"),
    [
        (happened(DocumentationApproved, reason=""), True),
        (happened(CaseClosed, reason="", completed=True), True),
        (happened(CaseClosed, reason=""), False),
    ],
)
def test_closing_message_links_to_the_completion_letter(
    known: Driver, event: CaseClosed | DocumentationApproved, has_link: bool
) -> None:
    known.consume(event)
    mail = mailed(known)[FIRM_EMAIL]
    assert (f"/saker/{CASE}/ferdigbrev" in mail) == has_link
    assert "\u200b" not in mail
