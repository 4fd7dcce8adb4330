"""The calls that a case page makes only when it can use the reply."""

from __future__ import annotations

import pytest

from gateway.features.as_built.comparison import as_built_of
from gateway.features.cases.operator.case_context import proposed_letter
from gateway.features.cases.reference_data import ReferenceDataCache
from services.cases.contract.operations.pages import GetReferenceData
from services.cases.contract.types.pages import ReferenceData
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.people import SIGRID
from tests.unit.gateway.platform.test_streams import caller_of

pytestmark = pytest.mark.anyio


@pytest.fixture
async def caller(app, bus):
    return await caller_of(app.state.gateway, bus, SIGRID)


async def test_reference_data_is_fetched_again_after_an_outage(app, bus, caller):
    cache = app.state.gateway.part(ReferenceDataCache)
    await cache.get(caller)
    bus.answer(GetReferenceData, data := ReferenceData())
    assert await cache.get(caller) is data


async def test_a_survey_is_not_compared_before_it_is_delivered(bus, caller):
    case = show_case(
        bus, checklist={"items": [{"item": "survey", "kind": "INNMALING", "label": WORDS}]}
    )
    assert await as_built_of(caller, case) is None


@pytest.mark.parametrize("enabled", [True, False])
async def test_the_proposed_letter_is_written_only_for_a_user_who_may_decide(bus, caller, enabled):
    bus.asked.clear()
    await proposed_letter(caller, show_case(bus, actions=[{"name": "decide", "enabled": enabled}]))
    assert any(each.token for each in bus.asked) == enabled
