"""Sensitive actions require a recent step-up and are blocked for a day after a mobile change."""

from __future__ import annotations

import pytest
from sqlalchemy import update

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.contract.errors import OnHold, StepUpNeeded
from services.identity.contract.operations.sessions import EndSession
from services.identity.model.people import Person
from services.identity.people.caller import ensure_not_on_hold, ensure_stepped_up
from services.identity.people.rules.lifetimes import MOBILE_CHANGE_HOLD
from tests.storage.identity.driver import SYSTEM, Driver


def guard_stepped_up(actor: Actor) -> None:
    with begin(actor) as work:
        ensure_stepped_up(work, "any_factor")


def test_a_login_counts_as_a_step_up_for_ten_minutes(driver: Driver, nora: Actor) -> None:
    guard_stepped_up(nora)
    driver.later(570)
    guard_stepped_up(nora)
    driver.later(40)
    with pytest.raises(StepUpNeeded):
        guard_stepped_up(nora)


def test_step_up_check_requires_the_actors_own_active_session(driver: Driver, nora: Actor) -> None:
    machine = nora.model_copy(update={"session_id": "a key's id"})
    outsider = nora.model_copy(update={"user_id": "somebody else"})
    for actor in (machine, outsider, SYSTEM):
        with pytest.raises(StepUpNeeded):
            guard_stepped_up(actor)
    driver.request(EndSession(), nora)
    with pytest.raises(StepUpNeeded):
        guard_stepped_up(nora)


def test_new_mobile_blocks_sensitive_actions_for_a_day(driver: Driver, nora: Actor) -> None:
    with begin(nora) as work:
        ensure_not_on_hold(work)
        work.session.execute(update(Person).values(held_until=work.now + MOBILE_CHANGE_HOLD))
    with begin(nora) as work, pytest.raises(OnHold) as refused:
        ensure_not_on_hold(work)
    assert set(refused.value.facts) == {"until"}
    driver.later(24 * 3600)
    with begin(nora) as work:
        ensure_not_on_hold(work)
