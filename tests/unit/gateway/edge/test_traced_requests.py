"""The gateway's spans: route templates, untrusted client contexts, and the emergency spool."""

from __future__ import annotations

from pathlib import Path

import pytest
from httpx import AsyncClient

from gateway.emergency.drain import Drain
from gateway.emergency.spool import Spool
from gateway.settings import GatewaySettings
from tests.support.collector import Collector, recording
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio
CLIENTS_TRACE = "4bf92f3577b34da6a3ce929d0e0e4736"
KEY = {"Idempotency-Key": "k" * 20}
REPORT = {
    "place": {"address": "Eksempelveien 1"},
    "description": "Vann fosser ut av veien.",
    "severity": 1,
    "reporter": {"name": "Ola Forbi", "phone": "+4790000055"},
}


async def test_span_has_the_route_template_but_no_path_or_query(
    client: AsyncClient, collector: Collector
) -> None:
    with recording(collector):
        response = await client.get("/api/v1/issues/F-7K3M9Q/hemmelig?navn=hemmelig")
        await client.get("/hemmelig")
    known, unknown = collector.spans
    route = "/api/v1/issues/{reference}/{secret}"
    assert (known.name, known.kind, known.failed) == (f"GET {route}", "SERVER", False)
    assert known.attributes == {
        "http.request.method": "GET",
        "http.route": route,
        "http.response.status_code": 404,
        "url.scheme": "http",
        "portal.request_id": response.headers["X-Request-Id"],
    }
    assert (unknown.name, "http.route" in unknown.attributes) == ("GET", False)
    assert b"hemmelig" not in collector.raw


async def test_clients_traceparent_is_linked_but_not_continued(
    client: AsyncClient, collector: Collector
) -> None:
    not_sampled = f"00-{CLIENTS_TRACE}-00f067aa0ba902b7-00"
    with recording(collector):
        for value in (not_sampled, "not valid"):
            await client.get("/robots.txt", headers={"traceparent": value})
    assert [span.linked_traces for span in collector.spans] == [[CLIENTS_TRACE], []]
    assert [span for span in collector.spans if span.parent_id] == []


async def test_server_error_is_a_failure(client: AsyncClient, collector: Collector) -> None:
    with recording(collector):
        login = {"email": "nora@muffe.example", "password": "et langt passord"}
        await client.post("/api/v1/sessions", json=login, headers=KEY)
    assert [(span.failed, span.attributes["error.type"]) for span in collector.spans] == [
        (True, "503")
    ]


async def test_probes_are_not_traced(client: AsyncClient, collector: Collector) -> None:
    with recording(collector):
        assert (await client.get("/healthz")).status_code == 200
    assert collector.spans == []


async def test_another_process_forwards_a_spooled_report_in_the_requests_trace(
    client: AsyncClient, settings: GatewaySettings, collector: Collector
) -> None:
    with recording(collector):
        await client.post("/api/v1/emergencies", json=REPORT, headers=KEY)
        await Drain(Spool(Path(settings.spool_dir)), Bus()).round()  # type: ignore[arg-type]  # fake RPC client
    lineages = [collector.lineage(span) for span in collector.named("forward report")]
    assert [span.name for span in lineages[-1]] == ["POST /api/v1/emergencies", "forward report"]
    assert b"90000055" not in collector.raw
