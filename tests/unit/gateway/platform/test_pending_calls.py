"""The RPC client's calls while they wait for a reply. tests/wire has the real broker."""

from __future__ import annotations

import asyncio
import json
from unittest.mock import AsyncMock, Mock

import pytest

from gateway.platform.rpc import CallTimedOut, RemoteRefusal, ServiceUnavailable, services
from gateway.platform.rpc.subscription import Subscription
from services.cases.contract.operations.drafts import DeleteDraft

pytestmark = pytest.mark.anyio
DELETE = DeleteDraft(case_id="case-1")


@pytest.fixture
def channel():
    return Mock(call=AsyncMock(), is_open=True)


@pytest.fixture
async def rpc(channel, monkeypatch):
    monkeypatch.setattr(services, "connect", AsyncMock(return_value=Mock()))
    monkeypatch.setattr(services, "open_channel", AsyncMock(return_value=channel))
    monkeypatch.setattr(Subscription, "open", AsyncMock(return_value=channel))
    client = services.Services("")
    await client.start()
    yield client
    await client.stop()


@pytest.fixture
async def pending(rpc, channel):
    """A call that has been published."""
    published = asyncio.Event()
    channel.raw.basic_publish.side_effect = lambda *_: published.set()
    call = asyncio.create_task(rpc.call(DELETE))
    await published.wait()
    yield call
    call.cancel()
    await asyncio.gather(call, return_exceptions=True)


async def test_a_call_beyond_the_limit_is_not_sent(rpc, pending, monkeypatch):
    monkeypatch.setattr(services, "MAX_PENDING_CALLS", 1)
    with pytest.raises(ServiceUnavailable):
        await rpc.call(DELETE)


async def test_stopping_fails_a_pending_call_at_once(rpc, pending):
    await rpc.stop()
    await asyncio.sleep(0)
    assert isinstance(pending.exception(), CallTimedOut)


async def test_a_refusal_is_raised_and_its_duplicate_ignored(channel, pending):
    [deliver] = [x.args[2] for x in channel.call.call_args_list if x.args[0] == "basic_consume"]
    error = {"code": "CaseNotFound", "kind": "not_found"}
    for _ in range(2):
        deliver(
            None,
            None,
            channel.raw.basic_publish.call_args.args[3],
            json.dumps({"result": None, "error": error}),
        )
    with pytest.raises(RemoteRefusal, match="CaseNotFound"):
        await pending


async def test_a_closed_channel_counts_as_disconnected(rpc, channel):
    assert rpc.connected
    channel.is_open = False
    rpc.publish_to_peers(b"{}")
    assert (rpc.connected, channel.raw.basic_publish.called) == (False, False)


@pytest.mark.parametrize("is_open", [True, False])
async def test_stopping_closes_only_an_open_connection(rpc, is_open):
    connection = services.connect.return_value
    connection.is_open = is_open
    await rpc.stop()
    assert connection.close.called == is_open
