"""Incident state machine: each state suggests a next step, and steps can be skipped."""

from __future__ import annotations

from typing import get_args

import pytest

from services.notify.contract.errors import IncidentMovedOn
from services.notify.contract.types.incidents import IncidentState, IncidentStep
from services.notify.incidents.rules.transitions import next_step, open_steps, state_after


def test_the_usual_next_step_leads_from_the_report_until_water_is_on_again() -> None:
    state: IncidentState = "acknowledged"
    way = [state]
    while (step := next_step(state)) is not None:
        assert step in open_steps(state)
        state = state_after(state, step)
        way.append(state)
    assert way == ["acknowledged", "crew_sent", "on_site", "water_off", "under_repair", "water_on"]


@pytest.mark.parametrize("state", get_args(IncidentState))
def test_a_step_is_refused_exactly_where_it_is_not_offered(state: IncidentState) -> None:
    for step in get_args(IncidentStep):
        try:
            is_open = state_after(state, step) != state
        except IncidentMovedOn:
            is_open = False
        assert is_open == (step in open_steps(state)), step


def test_water_that_is_on_may_have_to_be_shut_off_again() -> None:
    assert state_after("water_on", "shut_off") == "water_off"
    assert state_after("flushing", "shut_off") == "water_off"


def test_closed_incident_offers_no_steps() -> None:
    assert open_steps("resolved") == []
