"""The check that a queue has consumers, when the broker refuses a passive declare.

RabbitMQ 4.2.6 and 4.3.0 refuse it.
"""

from __future__ import annotations

from typing import Any, cast
from unittest.mock import AsyncMock

import pytest
from pika.exceptions import ChannelClosedByBroker, ProbableAuthenticationError
from structlog.testing import capture_logs

from gateway.platform.rpc.connection import AsyncChannel, log_if_refused
from gateway.platform.rpc.failures import ServiceUnavailable
from gateway.platform.rpc.presence import Presence

pytestmark = pytest.mark.anyio
REFUSAL = "ACCESS_REFUSED - configure access to queue 'rpc-cases' in vhost '/' refused"


class Refusing:
    """A channel on which every method fails with one reply code."""

    is_open = True

    def __init__(self, code: int) -> None:
        self.code, self.calls = code, 0

    async def call(self, *_: Any, **__: Any) -> None:
        self.calls += 1
        raise ChannelClosedByBroker(self.code, REFUSAL)


def presence_over(channel: Refusing, *, is_running: bool) -> Presence:
    async def canary(service: str) -> bool:
        return is_running

    presence = Presence(canary)
    presence.use(cast(AsyncChannel, channel), None)
    return presence


async def test_a_running_service_is_reached_despite_a_403_which_is_logged_once() -> None:
    channel = Refusing(403)
    presence = presence_over(channel, is_running=True)

    with capture_logs() as logs:
        await presence.ensure("cases")
        presence.suspect("cases")
        await presence.ensure("cases")

    [entry] = logs
    assert (entry["event"], entry["code"]) == ("broker_access_refused", 403)
    assert entry["reason"] == REFUSAL
    assert channel.calls == 1


async def test_a_stopped_service_is_still_unavailable_after_a_403() -> None:
    with pytest.raises(ServiceUnavailable):
        await presence_over(Refusing(403), is_running=False).ensure("cases")


async def test_a_missing_queue_means_unavailable() -> None:
    with pytest.raises(ServiceUnavailable):
        await presence_over(Refusing(404), is_running=True).ensure("cases")


async def test_a_consumer_is_trusted_until_a_call_times_out():
    presence = presence_over(AsyncMock(), is_running=False)
    await presence.ensure("cases")
    presence.suspect("cases")
    with pytest.raises(ServiceUnavailable):
        await presence.ensure("cases")


def test_a_connection_lost_during_login_is_not_logged_as_refused():
    assert log_if_refused(ProbableAuthenticationError("(403) ACCESS_REFUSED"))
    assert not log_if_refused(ProbableAuthenticationError("Stream connection lost"))
