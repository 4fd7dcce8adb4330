"""Permit obligations (duties): start, deadline and recurrence."""

from __future__ import annotations

from datetime import date

import pytest

from services.cases.contract.types.duties import DutyTerms
from services.cases.contract.types.enums import Status
from services.cases.domain.deadlines import local_day
from services.cases.domain.duties import begins, due_at, first_day, remind_at
from services.chassis.i18n import last_day

WORDS = {"nb": "Rapport", "nn": "Rapport", "en": "Report"}
REPORT = DutyTerms(code="report", label=WORDS, help=WORDS, due_months=12, every_months=12)
RETURNED = DutyTerms(code="meter", label=WORDS, help=WORDS, follows="completion", due_weeks=2)


@pytest.mark.parametrize(
    ("terms", "before", "after", "begun"),
    [
        (REPORT, "awaiting_approval", "approved", True),
        (REPORT, "approved", "closed", False),
        (RETURNED, "awaiting_approval", "approved", False),
        (RETURNED, "under_construction", "completion_reported", True),
        (RETURNED, "approved", "closed", True),
        (RETURNED, "approved", "under_construction", False),
        (RETURNED, "in_progress", "closed", False),
        (RETURNED, "refused", "closed", False),
    ],
)
def test_obligation_begins_with_its_triggering_status(
    terms: DutyTerms, before: Status, after: Status, begun: bool
) -> None:
    assert begins(terms, before, after) is begun


def test_deadline_counts_from_the_forms_date_unless_that_has_passed() -> None:
    approved, ends = date(2027, 1, 4), date(2027, 6, 1)
    assert first_day(RETURNED, approved, None) == date(2027, 1, 18)
    assert first_day(RETURNED, approved, ends) == date(2027, 6, 15)
    assert first_day(RETURNED, approved, date(2026, 12, 1)) == date(2027, 1, 18)


def test_deadline_on_a_holiday_moves_forward_and_the_reminder_precedes_it() -> None:
    constitution_day = date(2027, 5, 17)  # a Monday
    assert last_day(due_at(constitution_day)) == date(2027, 5, 18)
    assert local_day(remind_at(REPORT, constitution_day)) == date(2027, 4, 19)
    assert remind_at(RETURNED, constitution_day) < due_at(constitution_day)
