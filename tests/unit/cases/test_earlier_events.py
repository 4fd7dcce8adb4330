"""Events from an earlier release that are in flight during an upgrade can still be parsed."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.decisions import DecisionProposed, ProposalDeclined

EARLIER: dict[str, Any] = {
    "case_id": "case-1",
    "revision": 1,
    "number": "VA-2026-000001",
    "type": "PASL-FETT",
    "type_title": {"nb": "Påslipp"},
    "title": "",
    "status": "awaiting_approval",
    "waiting_on": "utility",
    "firm": {"firm_id": "firm-1", "name": "Rør AS", "orgnr": "311153056"},
    "contact": None,
    "caseworker": None,
    "place": "",
    "formers": ["firm-0"],
    "outcome": "approved",
}


@pytest.mark.parametrize("kind", [DecisionProposed, ProposalDeclined])
def test_earlier_event_keeps_its_fields(kind: type[CaseEvent]) -> None:
    event = kind.model_validate(EARLIER)
    assert event.previous_firms == ["firm-0"]
    assert kind.model_validate(event.model_dump()) == event


def test_an_event_of_the_first_release_is_read_and_published_with_its_names() -> None:
    first = {name.replace("waiting_on", "ball"): value for name, value in EARLIER.items()}
    event = DecisionProposed.model_validate(first)
    assert event.waiting_on == "utility"
    assert first.items() <= event.model_dump(mode="json").items()
