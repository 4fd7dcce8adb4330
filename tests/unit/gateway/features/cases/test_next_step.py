"""The next step suggested to a caseworker."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.features.cases.operator.case import next_step
from services.chassis import clock
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import SIGRID

NOW = clock.now()
DECISION = {"outcome": "approved", "text": "Godkjent"}
TO_PROPOSE = {"awaits_document": True, "actions": [{"name": "propose_decision", "enabled": True}]}
TO_TAKE = {"status": "received", "actions": [{"name": "assign", "enabled": True}]}


def appealed(state: str, **more: Any) -> dict[str, Any]:
    by = {"person_id": "kari", "name": "Kari"}
    appeal = {"text": "Uenig", "by": by, "received_at": NOW, "status_before": "refused"}
    return {"status": "appealed", "appeal": {**appeal, "state": state, **more}}


@pytest.mark.parametrize(
    ("case", "said"),
    [
        ({"status": "appealed"}, "next.operator.appealed"),
        (appealed("in_time"), "next.operator.appealed"),
        (appealed("in_time", prepared_at=NOW), "appeals.to_send"),
        (appealed("sent_on", prepared_at=NOW), "appeals.awaited"),
        (
            appealed("sent_on", prepared_at=NOW, settled_at=NOW) | {"status": "refused"},
            "next.operator.refused",
        ),
        ({"status": "approved", "due_kind": "correction"}, "work.mend_staff"),
        ({"status": "approved", "due_kind": "work"}, "work.chased_staff"),
        ({"status": "approved", "due_kind": "redelivery"}, "work.look_again_staff"),
        (TO_PROPOSE, "workbench.add_document"),
        (TO_PROPOSE | {"proposal": DECISION}, "next.yours.propose_decision"),
        (
            appealed("in_time") | {"actions": [{"name": "prepare_appeal", "enabled": True}]},
            "next.yours.prepare_appeal",
        ),
        ({"status": "approved", "question": True}, "next.operator.approved"),
        (
            {"status": "information_requested", "waiting_on": "firm"},
            "next.operator.information_requested",
        ),
        (TO_TAKE | {"caseworker": {"person_id": "sigrid", "name": "S"}}, "next.yours.assign"),
        (TO_TAKE | {"caseworker": {"person_id": "sara", "name": "S"}}, "next.operator.received"),
    ],
)
def test_next_step_follows_from_the_case_state(bus: Bus, case: dict[str, Any], said: str) -> None:
    assert next_step(show_case(bus, **case), SIGRID) == said
