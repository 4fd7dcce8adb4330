"""Filling a new practice with sample data."""

from __future__ import annotations

import asyncio
from datetime import UTC, date, datetime

import pytest

from gateway.features.practice import fill
from gateway.features.practice.tasks import progress_of
from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.zones import SetZone
from services.cases.contract.types.case import CasePage
from services.chassis.messages import Nothing, Question
from services.identity.contract.types.practice import PracticeCast
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.roster import ListRosters, SetRotation
from services.notify.contract.types.roster import Rosters
from tests.unit.gateway.people import KARI
from tests.unit.gateway.platform.test_streams import caller_of

pytestmark = pytest.mark.anyio


async def test_the_trainee_is_on_call_from_yesterday_although_other_steps_are_refused(
    bus, set_clock, monkeypatch
):
    monkeypatch.setattr(fill, "PAUSE_SECONDS", 0)
    set_clock(datetime(2026, 9, 11, 4, tzinfo=UTC))
    question = RemoteRefusal("InvalidRequest", "invalid")
    question.errors = [Question("shifts_change", "kari", key="asked").as_error()]
    replies = [RemoteRefusal("NotADutyOfficer", "invalid"), question, Nothing()]
    reported = asyncio.Event()
    bus.answer(SetZone, RemoteRefusal("InvalidRequest", "invalid"))
    bus.answer(ListRosters, Rosters.model_construct(rotations_version="1"))
    bus.answer(SetRotation, lambda _: replies.pop(0))
    bus.answer(ReportEmergency, lambda _: reported.set())
    tokens = dict.fromkeys(("firm", "staff", "colleague", "neighbour"), "token")
    fill.PracticeFilling(bus, None).begin(
        PracticeCast(utility="ovelse", player_id="kari", **tokens)
    )
    await asyncio.wait_for(reported.wait(), 30)
    assert [each.request.begins_on for each in bus.of(SetRotation)] == [date(2026, 9, 10)] * 3
    assert bus.of(SetRotation)[-1].request.confirmed == ["asked"]
    assert len(bus.of(SetZone)) == 1, "a permanent refusal is not retried"


async def test_the_exercise_has_no_case_before_the_first_is_made(app, bus):
    bus.answer(ListCases, CasePage(items=[]))
    assert (await progress_of(await caller_of(app.state.gateway, bus, KARI))).case_id == ""
