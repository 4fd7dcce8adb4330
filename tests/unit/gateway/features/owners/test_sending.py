"""Sending a link to an owner from a utility without SMS."""

from __future__ import annotations

from contextlib import nullcontext

import pytest
from fastapi import Request

from gateway.features.owners.sending import claim_message
from services.chassis.messages import InvalidRequest, Nothing
from services.identity.contract.operations.send_limits import ClaimResidentMessage
from tests.unit.gateway.people import KARI
from tests.unit.gateway.platform.test_streams import caller_of

pytestmark = pytest.mark.anyio


@pytest.fixture
def settings(settings, telephony):
    return settings.model_copy(update={"telephony": telephony})


@pytest.mark.parametrize(
    ("telephony", "outcome"),
    [("none", pytest.raises(InvalidRequest)), ("sms_and_calls", nullcontext())],
)
async def test_a_mobile_number_is_accepted_only_with_sms(app, bus, outcome):
    bus.answer(ClaimResidentMessage, Nothing())
    caller = await caller_of(app.state.gateway, bus, KARI)
    with outcome:
        await claim_message(Request({"type": "http", "app": app}), caller, "+4790000001", None)
