"""A process's liveness and readiness."""

from __future__ import annotations

import threading
from unittest.mock import Mock

import pytest
import requests

from services.chassis import clock, health
from services.chassis.relay import __main__ as relay_process
from services.chassis.relay.relay import Relay
from tests.support.ports import free_port


def test_a_failing_or_stopping_process_is_alive_but_not_ready(monkeypatch, request):
    monkeypatch.setattr(health, "SHUTDOWN_POLL_SECONDS", 0.01)
    port, stopping = free_port(), threading.Event()
    server = health.serve(port, {"database": Mock(side_effect=[None, TimeoutError])}, stopping)
    assert server is not None
    request.addfinalizer(server.server_close)
    request.addfinalizer(server.shutdown)

    def get(path):
        response = requests.get(f"http://127.0.0.1:{port}{path}", timeout=30)
        return response.status_code, response.json()

    assert get("/readyz") == (200, {"database": "ok"})
    assert get("/readyz") == (503, {"database": "TimeoutError"})
    stopping.set()
    assert get("/readyz") == (503, {"draining": "yes"})
    assert get("/healthz") == (200, {"status": "alive"})


def test_a_relay_is_unhealthy_after_half_a_minute_without_a_round(monkeypatch):
    monkeypatch.setattr(clock, "monotonic", seconds := Mock(return_value=0))
    relay = Relay("cases", "postgresql+psycopg2://", "", threading.Event())
    seconds.return_value = 29
    relay.ensure_healthy()
    seconds.return_value = 31
    with pytest.raises(TimeoutError):
        relay.ensure_healthy()


def test_a_stalled_relay_exits_so_that_it_is_restarted(monkeypatch):
    monkeypatch.setattr(relay_process, "os", system := Mock())
    relay = Mock(ensure_healthy=Mock(side_effect=[None, TimeoutError]))
    relay_process._exit_when_stalled(relay, Mock(wait=Mock(side_effect=[False, False, True])))

    system._exit.assert_called_once_with(1)
