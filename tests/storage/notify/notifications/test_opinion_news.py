"""Mail about internal opinions."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest

from services.cases.contract.events.opinions import (
    OpinionAnswered,
    OpinionEvent,
    OpinionOverdue,
    OpinionRequested,
    OpinionRequestWithdrawn,
)
from tests.storage.notify.case_events import CASE, NUMBER
from tests.storage.notify.driver import Driver
from tests.storage.notify.notifications.test_case_news import mailed
from tests.storage.notify.notifications.test_staff_news import (
    BY_GEIR,
    BY_SARA,
    GEIR,
    SARA,
    colleague,
)

MAILBOX = "drift@vann.example"
REQUEST: dict[str, Any] = {
    "case_id": CASE,
    "number": NUMBER,
    "type_title": {"nb": "Rørleggermelding"},
    "place": "Storgata 1",
    "opinion_id": "o1",
    "unit_name": "Drift",
    "question": "Er det kapasitet?",
    "due_on": date(2026, 3, 6),
    "asked_by": BY_SARA,
}


@pytest.mark.parametrize(
    ("event", "expected"),
    [
        (OpinionRequested, ("Sara Sak ber Drift", "Er det kapasitet?", "6. mars 2026")),
        (OpinionOverdue, ("Fristen var 6. mars 2026", "Er det kapasitet?")),
        (OpinionRequestWithdrawn, ("er trukket",)),
    ],
)
def test_members_and_mailbox_of_the_unit_are_mailed(
    known: Driver, event: type[OpinionEvent], expected: tuple[str, ...]
) -> None:
    known.consume(colleague("geir", "approver"))
    known.consume(event(**REQUEST, recipient_ids=["geir"], mailbox=MAILBOX))

    mails = mailed(known)

    assert set(mails) == {GEIR, MAILBOX}
    for text in (*expected, NUMBER, "operator.", f"/saker/{CASE}#uttalelser"):
        assert text in mails[GEIR]


def test_answer_is_mailed_to_the_caseworker(known: Driver) -> None:
    known.consume(colleague("sara", "caseworker"))
    known.consume(OpinionAnswered(**REQUEST, recipient_ids=["sara"], answered_by=BY_GEIR))

    mails = mailed(known)

    assert set(mails) == {SARA}
    assert "Geir Godkjenner har svart for Drift" in mails[SARA]


def test_member_whose_address_is_the_units_mailbox_gets_one_mail(known: Driver) -> None:
    known.consume(colleague("geir", "approver"))
    known.consume(OpinionRequested(**REQUEST, recipient_ids=["geir"], mailbox=GEIR.title()))
    assert set(mailed(known)) == {GEIR}
