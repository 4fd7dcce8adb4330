"""Redeclaring a queue that the broker already has."""

from __future__ import annotations

from unittest.mock import MagicMock

import pytest
from pika.exceptions import ChannelClosedByBroker

from services.chassis.transport.declare import declare_transient_queue


def test_a_queue_is_replaced_only_if_it_has_other_arguments() -> None:
    channel = MagicMock()
    channel.connection.channel().__enter__().queue_declare.side_effect = [
        ChannelClosedByBroker(403, "ACCESS_REFUSED"),
        ChannelClosedByBroker(406, "PRECONDITION_FAILED"),
    ]
    with pytest.raises(ChannelClosedByBroker):
        declare_transient_queue(channel, "forbidden", {})
    declare_transient_queue(channel, "outdated", {})

    channel.queue_delete.assert_called_once_with("outdated")
