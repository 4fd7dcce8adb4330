"""The heading that tells a firm where its case stands."""

from __future__ import annotations

import pytest

from gateway.features.cases.contractor.status_box import status_box
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.features.cases.test_next_step import DECISION, NOW, appealed

PAGE = {"closed_unapproved": False, "unsent_items": [], "asked_by": None}
OWES = {"status": "completion_reported", "waiting_on": "firm"}
SEND = {"name": "deliver_final_documentation", "enabled": True}
CLOSED_NOTICE = {"status": "closed", "case_class": "notice"}


@pytest.mark.parametrize(
    ("case", "page", "heading"),
    [
        ({"status": "approved", "due_kind": "correction"}, {}, "work.mend"),
        ({"status": "approved", "due_kind": "work"}, {}, "work.chased"),
        ({}, {"asked_by": "utility"}, "question.for_firm"),
        (
            {"status": "information_requested", "waiting_on": "firm"},
            {"asked_by": "utility"},
            "next.contractor.information_requested",
        ),
        ({"status": "appealed"}, {}, "next.contractor.appealed"),
        (appealed("in_time"), {}, "next.contractor.appealed"),
        (appealed("in_time", prepared_at=NOW), {}, "appeals.kept"),
        (appealed("sent_on", prepared_at=NOW), {}, "appeals.with_body"),
        (
            appealed("sent_on", prepared_at=NOW, settled_at=NOW) | {"status": "refused"},
            {},
            "next.contractor.refused",
        ),
        ({"status": "completion_reported"}, {}, "next.contractor.completion_reported"),
        (OWES | {"actions": [SEND]}, {}, "work.papers_unsent"),
        (OWES | {"actions": [SEND]}, {"unsent_items": ["photos"]}, "work.papers_missing"),
        (OWES | {"actions": [SEND | {"enabled": False}]}, {}, "work.papers_missing"),
        (CLOSED_NOTICE, {}, "life.noted"),
        (CLOSED_NOTICE | {"decision": DECISION}, {}, "next.contractor.closed"),
        ({"orders_first": [WORDS]}, {}, "work.order_first"),
        ({"orders_first": [WORDS], "noted": True}, {}, "workbench.noted_order_first"),
    ],
)
def test_the_heading_follows_from_the_case_state(bus, case, page, heading):
    assert status_box(show_case(bus, **case), PAGE | page).heading == heading
