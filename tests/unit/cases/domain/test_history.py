"""Visibility of case history entries to the firm and to staff."""

from __future__ import annotations

from services.cases.model import CaseHistory
from services.chassis import clock

PLAN = {"nb": "Situasjonsplan", "nn": "Situasjonsplan", "en": "Site plan"}


def test_firm_sees_which_item_was_checked_but_not_yet_the_result() -> None:
    step = CaseHistory(
        at=clock.now(),
        action="check_item",
        status="completion_reported",
        by_audience="operator",
        by_name="Siri",
        internal=True,
        facts={"label": PLAN, "reason": "Mål mangler."},
    )
    assert step.view(for_firm=True).facts == {"label": PLAN}
    assert step.view(for_firm=False).facts == step.facts
