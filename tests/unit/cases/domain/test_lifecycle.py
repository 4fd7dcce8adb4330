"""The lifecycle tables are well formed. `test_lifecycle_rules.py` checks what they allow."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import get_args

import pytest

import services.cases
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.enums import Status
from services.cases.contract.types.records import CaseRecord, RecordSubject
from services.cases.domain import lifecycle
from services.cases.domain.diagram import document
from services.cases.domain.guards import GUARDS
from services.cases.domain.lifecycle import LIFECYCLES
from services.cases.domain.transitions.base import LifecycleName
from services.cases.domain.transitions.repairing import REPAIR
from services.chassis.messages.contracts import declared_in
from tests.unit.cases.guard_contexts import closed, open_context

NAMES: list[LifecycleName] = list(LIFECYCLES)


@pytest.mark.parametrize("name", NAMES)
def test_no_row_is_ambiguous_and_every_name_is_known(name: LifecycleName) -> None:
    rows = [(m.action, m.outcome, m.by, source) for m in LIFECYCLES[name] for source in m.sources]
    assert len(rows) == len(set(rows))
    for move in LIFECYCLES[name]:
        assert set(move.guards) <= set(GUARDS)
        assert move.emits in {
            event.__name__ for event in declared_in("services.cases.contract.events", CaseEvent)
        }


def test_every_guard_is_used() -> None:
    assert {
        guard for moves in (*LIFECYCLES.values(), REPAIR) for m in moves for guard in m.guards
    } == set(GUARDS)


@pytest.mark.parametrize("name", NAMES)
def test_every_status_is_reachable_and_can_end_by_ordinary_actions(name: LifecycleName) -> None:
    moves = [m for m in LIFECYCLES[name] if m.target is not None]
    reached: set[Status] = {"draft"}
    while new := {m.target for m in moves if reached & set(m.sources) and m.target} - reached:
        reached |= new
    assert reached == lifecycle.statuses(name)
    ending = lifecycle.terminal(name) - {"withdrawn"}
    assert ending
    while (
        new := {
            source for m in moves if not m.optional and m.target in ending for source in m.sources
        }
        - ending
    ):
        ending |= new
    assert ending == lifecycle.statuses(name) - {"withdrawn"}


def test_waiting_on_is_the_same_in_every_lifecycle_and_nobody_at_the_end() -> None:
    balls: dict[Status, set[str]] = {}
    for name in NAMES:
        for status in lifecycle.statuses(name):
            whose = lifecycle.waiting_on(name, status)
            balls.setdefault(status, set()).add(whose)
            assert (whose == "nobody") == (status in lifecycle.terminal(name))
            waited = {m.by for m in LIFECYCLES[name] if status in m.sources and not m.optional}
            assert len(waited) <= 1, "one side's turn at a time"
    assert all(len(whose) == 1 for whose in balls.values())
    assert lifecycle.statuses_waiting_on("firm") == {
        "draft",
        "information_requested",
        "documentation_returned",
    }


def test_first_failing_guard_is_reported() -> None:
    now = closed("form_complete", open_context("decision", "draft", "firm"))
    now = replace(closed("firm_approved", now))
    (submit, _withdraw) = lifecycle.available_actions(now)
    assert (submit.name, submit.reason) == ("submit", "firm_not_approved")


def test_diagrams_match_the_tables() -> None:
    drawn = Path(services.cases.__file__).parent / "LIFECYCLES.md"
    assert drawn.read_text("utf-8") == document(), "run python -m services.cases.domain.diagram"


def test_anonymous_user_has_no_actions() -> None:
    now = open_context("decision", "draft", "firm")
    nobody = replace(now, actor=now.actor.model_copy(update={"audience": "public"}))
    assert lifecycle.available_actions(nobody) == []


def test_the_journal_entry_of_an_internal_action_is_internal() -> None:
    internal = {x.action for each in LIFECYCLES.values() for x in each if x.internal}
    recorded = internal.intersection(get_args(RecordSubject))
    assert recorded
    assert [x for x in recorded if not CaseRecord.model_construct(subject=x).internal] == []
