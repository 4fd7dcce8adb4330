"""Appeal periods as forvaltningsloven counts them, and what the letters say about appeals."""

from __future__ import annotations

from datetime import date

import pytest

from services.cases.contract.operations.appeals import (
    AdmitAppeal,
    AppealDecision,
    ConfirmTimely,
    OverturnDecision,
    RejectAppeal,
)
from services.chassis import clock

WHY = {"reason": "Vurdert på nytt"}


def posted_refusal(others):
    """Return a case whose refusal is posted on Monday 11 January, and arrives on the 14th."""
    case = others.decide(others.register(), "refused")
    others.wait(7)
    others.post()
    return case


def appeal(others, case, received_on, **more):
    """Register the appeal two days after it was received."""
    others.wait((received_on - clock.today()).days + 2)
    return others.receive(AppealDecision, case, 2, text="Uenig", **more).appeal


@pytest.mark.parametrize(
    ("posted_on", "received_on", "state"),
    [
        (None, date(2027, 2, 4), "in_time"),
        (None, date(2027, 2, 5), "late"),
        (date(2027, 2, 4), date(2027, 2, 9), "in_time"),
        (date(2027, 2, 5), date(2027, 2, 9), "late"),
    ],
)
def test_period_runs_from_arrival_to_posting(life, posted_on, received_on, state):
    case = posted_refusal(life.others)
    posted = {"posted_on": posted_on} if posted_on else {}
    assert appeal(life.others, case, received_on, **posted).state == state


def test_staff_record_that_an_appeal_was_timely_even_after_a_year(life):
    others, case = life.others, posted_refusal(life.others)
    appeal(others, case, date(2028, 1, 5))
    on = {"case_id": case.case_id, **WHY}
    assert life.town.refusal("approver", AdmitAppeal(**on)) == "ActionNotOpen"
    assert "Klagen var i tide" in life.town.shown(f"/saker/{case.case_id}")
    assert others.call(ConfirmTimely(**on)).appeal.state == "in_time"
    assert others.unposted() == [], "the person is not told that they were late"
    assert others.call(OverturnDecision(**on), "approver").status == "in_progress"


@pytest.mark.parametrize(
    ("outcome", "required"),
    [
        (OverturnDecision, ["sakskostnader", "tre uker", "§ 36"]),
        (RejectAppeal, ["tre uker", "Klageinstans", "§§ 18 og 19"]),
    ],
)
def test_letters_have_what_the_law_requires(life, outcome, required):
    life.approve()
    decision = life.town.letter(life.town.case_id, "decision")
    assert "postlagt innen fristen (forvaltningsloven § 30)" in decision
    assert "bekreftet at vi har mottatt klagen" in decision
    life.appeal()
    life.settle_appeal(outcome)
    letter = life.town.read(life.entries[-1])
    assert [each for each in required if each not in letter] == []
