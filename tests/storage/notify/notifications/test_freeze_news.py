"""Notifications about submission freezes: changes, cancellations, exemptions and reminders."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.contract.events.exemptions import ExemptionGranted, FreezeComesUp
from services.cases.contract.events.freezes import FreezeChanged
from services.cases.contract.types.parties import CaseLink, FirmRef
from services.identity.contract.events.firms import FirmChanged
from services.identity.contract.types.firms import FirmEmails
from tests.storage.notify.case_events import (
    CASE,
    FIRM,
    FIRM_EMAIL,
    NUMBER,
    approved,
    happened,
    local,
)
from tests.storage.notify.driver import NORAS_EMAIL, NORAS_MOBILE, Driver
from tests.storage.notify.notifications.test_case_news import freeze, mailed

LATER = local(2027, 3, 21, 23)
MUFFE = FirmRef(firm_id="muffe", name="Muffe & Sønn AS", orgnr="311153056")


def moved(revision: int, state: Any = "announced", **own: Any) -> FreezeChanged:
    """Build the event for the same freeze with a later end."""
    event = freeze(revision, state)
    return event.model_copy(update={"ends_at": LATER, **own})


def new_mails(driver: Driver) -> list[tuple[str, str]]:
    """Return recipient and subject of the mails sent since the last call."""
    driver.deliver()
    output = [(to, mail.subject) for to, mail in driver.post.mails]
    driver.post.mails.clear()
    return output


def test_moved_freeze_goes_to_the_firms_notified_before(known: Driver) -> None:
    known.consume(freeze(1, "announced"))
    assert len(new_mails(known)) == 1
    new = {"firm_id": "ny", "orgnr": "312124718", "name": "Ny AS"}
    known.consume(approved(**new, emails=FirmEmails(post="post@ny.example")))
    new_mails(known)
    known.consume(moved(2))
    known.consume(moved(2))
    fields = dict(new_mails(known))
    assert fields[FIRM_EMAIL].startswith("Nedetida i Entreprenørportalen er endra")
    assert fields["post@ny.example"].startswith("Nedetid i Entreprenørportalen frå")
    known.consume(freeze(3, "announced"))
    assert [to for to, _ in new_mails(known)] == [FIRM_EMAIL, "post@ny.example"], "and back again"


def test_changed_end_of_an_active_freeze_is_announced(known: Driver) -> None:
    known.consume(freeze(1, "announced"))
    known.consume(freeze(2, "active"))
    new_mails(known)
    known.consume(moved(3, "active"))
    ((to, subject),) = new_mails(known)
    assert (to, "endra" in subject) == (FIRM_EMAIL, True)
    known.consume(moved(4, "ended"))
    assert new_mails(known) == []


def test_changed_reason_or_scope_goes_to_the_firms_notified_before(known: Driver) -> None:
    known.consume(freeze(1, "announced"))
    new_mails(known)
    changed = freeze(2, "announced").model_copy(update={"reason": {"nb": "Strømbrudd"}})
    known.consume(changed)
    assert "Strømbrudd" in mailed(known)[FIRM_EMAIL], "in bokmål, where nothing else is written"
    known.consume(changed.model_copy(update={"revision": 3, "blocks": ["orders"]}))
    assert "bestillingar" in mailed(known)[FIRM_EMAIL]
    new_mails(known)
    known.consume(
        changed.model_copy(update={"revision": 4, "blocks": ["orders"], "state": "active"})
    )
    assert new_mails(known) == []


def test_cancellation_also_reaches_a_firm_suspended_meanwhile(known: Driver) -> None:
    known.consume(freeze(1, "announced"))
    new_mails(known)
    facts = {name: value for name, value in FIRM.items() if name != "language"}
    known.consume(FirmChanged(revision=3, status="suspended", **facts))
    known.consume(freeze(2, "cancelled"))
    assert new_mails(known) == [(FIRM_EMAIL, "Nedetida i Entreprenørportalen er avlyst")]


def test_cancelling_an_unannounced_freeze_sends_nothing(known: Driver) -> None:
    known.consume(freeze(1, "planned"))
    known.consume(freeze(2, "cancelled"))
    assert new_mails(known) == []


@pytest.mark.parametrize(
    ("case", "words", "link"),
    [(None, "alle sakene dykkar", "/"), (NUMBER, f"sak {NUMBER}", f"/saker/{CASE}")],
)
def test_exemption_notification_gives_its_scope_and_end(
    known: Driver, case: str | None, words: str, link: str
) -> None:
    event = ExemptionGranted(
        exemption_id="x",
        freeze_id="f1",
        firm_id="muffe",
        firm=MUFFE,
        case=CaseLink(case_id=CASE, number=case) if case else None,
        reason="Avtalt med sona",
        ends_at=LATER,
    )
    known.consume(event)
    mail = mailed(known)[FIRM_EMAIL]
    assert words in mail
    assert "Avtalt med sona" in mail
    assert link in mail


def comes_up() -> FreezeComesUp:
    return happened(
        FreezeComesUp,
        status="information_requested",
        freeze_id="f1",
        starts_at=local(2027, 2, 28, 23),
        ends_at=LATER,
        letter=1,
        due_at=LATER,
    )


def test_a_firm_with_something_outstanding_is_reminded_by_text_and_mail(known: Driver) -> None:
    known.consume(comes_up())
    assert set(mailed(known)) == {NORAS_EMAIL, FIRM_EMAIL}
    ((to, words),) = known.telephone.texts
    assert (to, NUMBER in words) == (NORAS_MOBILE, True)


def test_a_firm_that_answered_in_the_meantime_is_not_reminded(known: Driver) -> None:
    known.consume(comes_up())
    answered = comes_up().model_copy(update={"status": "supplemented", "revision": 9})
    known.consume(answered)
    assert mailed(known) == {}
    assert known.telephone.texts == []


def test_each_firm_reads_it_in_the_language_it_chose_last(known: Driver) -> None:
    new = {"firm_id": "ny", "orgnr": "312124718", "emails": FirmEmails(post="post@ny.example")}
    known.consume(approved(5, **new, language="en"))
    known.consume(approved(4, **new, language="nb"))

    known.consume(freeze(1, "announced"))

    written = [each for each in known.deliveries() if each.message == "freeze_announced"]
    assert {each.recipient: each.language for each in written} == {
        FIRM_EMAIL: "nn",
        "post@ny.example": "en",
    }
