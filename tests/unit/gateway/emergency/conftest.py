"""Fixtures for spool replication."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from gateway.emergency import drain
from gateway.emergency.replication import link, replicator, transport
from tests.unit.gateway.emergency.replicas import Replica, three_replicas


@pytest.fixture
async def replicas(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[list[Replica]]:
    """Three stopped gateways that poll quickly, with timeouts that a busy machine cannot exceed."""
    monkeypatch.setattr(link, "PING_SECONDS", 0.05)
    monkeypatch.setattr(replicator, "SCAN_SECONDS", 0.02)
    monkeypatch.setattr(replicator, "WARM_UP_SECONDS", 0)
    monkeypatch.setattr(drain, "TAKEOVER_SECONDS", 0)
    monkeypatch.setattr(replicator, "MAX_WAIT_SECONDS", 30)
    monkeypatch.setattr(transport, "TIMEOUT_SECONDS", 30)
    with ExitStack() as sockets:
        created = three_replicas(tmp_path, sockets)
        yield created
        for replica in created:
            await replica.stop()
