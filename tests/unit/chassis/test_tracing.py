"""Tracing: its configuration, what spans contain, and independence of the collector."""

from __future__ import annotations

import asyncio
import json
import os
import subprocess
import sys

import pytest
from opentelemetry.semconv._incubating.attributes import messaging_attributes
from opentelemetry.semconv.attributes import (
    error_attributes,
    http_attributes,
    rpc_attributes,
    url_attributes,
)

from deploy.local.paths import ROOT
from services.chassis import clock, tracing
from services.chassis.messages import Envelope
from tests.support.collector import ENDPOINT, Collector, recording

TRACE, PARENT = "4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7"
TRACEPARENT = f"00-{TRACE}-{PARENT}-01"
OLD_EVENT = {
    "id": "e1",
    "type": "code_issued.v1",
    "source": "identity",
    "utility": "fjordby",
    "aggregate": "nora",
    "sequence": 1,
    "at": clock.now(),
    "actor": {"name": "Nora Nord"},
    "trace": "r1",
    "data": {"mobile": "+4799900001"},
}
"""An envelope as earlier releases sent and stored it."""

ONE_REQUEST = """
import sys
from services.chassis import logging, tracing
logging.set_up("cases")
tracing.start("cases")
with tracing.http_request("GET", "http", [], "r1"):
    logging.logger("test").info("inside")
tracing.stop()
logging.logger("test").info("after", sdk="opentelemetry.sdk" in sys.modules)
"""
GREEN_THREADS = """
import eventlet
eventlet.monkey_patch()
from services.chassis import tracing
tracing.lifecycle.FLUSH_SECONDS = {flush}
tracing.start("cases")

def serve(request_id):
    with tracing.http_request("GET", "http", [], request_id):
        eventlet.sleep(0)
        with tracing.rpc_client("cases", "get_case", request_id):
            eventlet.sleep(0)

list(eventlet.GreenPool(20).imap(serve, map(str, range(100))))
tracing.stop()
"""


def run(program: str, **variables: str) -> str:
    done = subprocess.run(
        [sys.executable, "-c", program],
        cwd=ROOT,
        env={"PATH": os.environ["PATH"], **variables},
        capture_output=True,
        text=True,
        check=True,
        timeout=100,
    )
    return done.stdout


def log_lines(**variables: str) -> dict[str, dict[str, object]]:
    lines = map(json.loads, run(ONE_REQUEST, **variables).splitlines())
    return {line["event"]: line for line in lines}


def request(request_id: str = "r1") -> tracing.Span:
    return tracing.http_request("GET", "http", [], request_id)


def calls_under_their_own_request(collector: Collector) -> int:
    lineages = [collector.lineage(span) for span in collector.named("cases/get_case")]
    ids = [[span.attributes["portal.request_id"] for span in each] for each in lineages]
    return sum(of_request == of_call for of_request, of_call in ids)


def test_without_an_endpoint_the_sdk_is_not_imported() -> None:
    lines = log_lines()
    assert lines["after"]["sdk"] is False
    assert "trace_id" not in lines["inside"]


def test_log_lines_inside_a_span_have_its_ids(collector: Collector) -> None:
    lines = log_lines(**{ENDPOINT: collector.url})
    (span,) = collector.spans
    inside = lines["inside"]
    assert (inside["trace_id"], inside["span_id"]) == (span.trace_id, span.span_id)
    assert "trace_id" not in lines["after"]


@pytest.mark.parametrize(
    "variables",
    [
        {"OTEL_SDK_DISABLED": "true"},
        {"OTEL_TRACES_EXPORTER": "none"},
        {"OTEL_EXPORTER_OTLP_PROTOCOL": "grpc"},
        {"OTEL_BSP_MAX_QUEUE_SIZE": "-1"},
        {ENDPOINT: "127.0.0.1"},
    ],
    ids=str,
)
def test_disabled_or_invalid_configuration_leaves_tracing_off(
    collector: Collector, variables: dict[str, str]
) -> None:
    with recording(collector, **variables), request():
        assert tracing.traceparent() is None


def test_standard_variables_set_endpoint_headers_and_resource(collector: Collector) -> None:
    variables = {
        ENDPOINT: "",
        "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": f"{collector.url}/v1/traces",
        "OTEL_EXPORTER_OTLP_HEADERS": "x-scope-orgid=nordvik",
        "OTEL_RESOURCE_ATTRIBUTES": "deployment.environment.name=staging,service.namespace=vann",
    }
    with recording(collector, **variables), request():
        pass
    (span,) = collector.spans
    assert collector.headers["x-scope-orgid"] == "nordvik"
    assert span.resource["deployment.environment.name"] == "staging"
    assert (span.resource["service.name"], span.resource["service.namespace"]) == ("test", "vann")


def test_sampling_decision_of_the_root_holds_for_the_whole_trace(collector: Collector) -> None:
    with recording(collector, OTEL_TRACES_SAMPLER="parentbased_always_off"):
        with request():
            unsampled = tracing.traceparent()
        with tracing.rpc_server("cases", "sampled", "r2", TRACEPARENT):
            pass
    assert unsampled
    with recording(collector), tracing.rpc_server("cases", "unsampled", "r1", unsampled):
        pass
    assert [span.name for span in collector.spans] == ["cases/sampled"]


@pytest.mark.parametrize("context", [{}, {"traceparent": "not valid"}], ids=str)
def test_event_without_a_valid_context_starts_a_trace(
    collector: Collector, context: dict[str, str]
) -> None:
    with recording(collector), tracing.event_process(Envelope(**OLD_EVENT, **context), 1):  # type: ignore[arg-type]  # fields of mixed types
        pass
    assert [(span.name, span.parent_id) for span in collector.spans] == [
        ("process code_issued.v1", "")
    ]


def test_failed_span_has_the_exception_type_but_no_message_or_payload(collector: Collector) -> None:
    envelope = Envelope.model_validate({**OLD_EVENT, "traceparent": TRACEPARENT})
    with recording(collector), pytest.raises(KeyError), tracing.event_process(envelope, 2):
        raise KeyError("+4799900001")
    (span,) = collector.spans
    assert (span.trace_id, span.parent_id, span.failed) == (TRACE, PARENT, True)
    assert (span.attributes["error.type"], span.attributes["portal.attempt"]) == ("KeyError", 2)
    assert [text for text in (b"99900001", b"Nora", b"nora") if text in collector.raw] == []


@pytest.mark.parametrize(("kind", "failed"), [("not_found", False), ("unavailable", True)])
def test_refusal_is_a_failure_only_if_the_system_is_at_fault(
    collector: Collector, kind: str, failed: bool
) -> None:
    with recording(collector), tracing.rpc_server("cases", "get_case", "r1", TRACEPARENT) as span:
        span.refused("Code", kind)
    assert [(each.attributes["rpc.status_code"], each.failed) for each in collector.spans] == [
        ("Code", failed)
    ]


def test_calls_outside_a_trace_are_not_recorded(collector: Collector) -> None:
    with (
        recording(collector),
        tracing.rpc_client("cases", "canary", ""),
        tracing.rpc_server("cases", "canary", "", ""),
    ):
        assert tracing.traceparent() is None
    assert collector.spans == []


def test_attribute_names_are_those_of_the_semantic_conventions(collector: Collector) -> None:
    modules = (error_attributes, http_attributes, messaging_attributes, rpc_attributes)
    known = {str(name) for each in (*modules, url_attributes) for name in vars(each).values()}
    with recording(collector), request() as span, tracing.rpc_client("cases", "x", "r1") as call:
        span.responded("/", 500)
        call.refused("Busy", "unavailable")
        with tracing.event_send("cases", "case_submitted.v1", "e1", "r1", None):
            pass
    used = {name for each in collector.spans for name in each.attributes}
    assert used - known == {"portal.request_id"}


def test_each_asyncio_task_has_its_own_context(collector: Collector) -> None:
    async def serve(request_id: str) -> None:
        with request(request_id):
            await asyncio.sleep(0)
            with tracing.rpc_client("cases", "get_case", request_id):
                await asyncio.sleep(0)

    async def serve_all() -> None:
        await asyncio.gather(*(serve(str(number)) for number in range(100)))

    with recording(collector):
        asyncio.run(serve_all())
    assert calls_under_their_own_request(collector) == 100


def test_each_green_thread_has_its_own_context(collector: Collector) -> None:
    run(GREEN_THREADS.format(flush=60), **{ENDPOINT: collector.url})
    assert calls_under_their_own_request(collector) == 100


def test_hanging_collector_blocks_neither_green_threads_nor_the_exit(collector: Collector) -> None:
    """The export would wait an hour, and the queue holds a third of the spans."""
    collector.responsive.clear()
    limits = {"OTEL_EXPORTER_OTLP_TIMEOUT": "3600", "OTEL_BSP_MAX_QUEUE_SIZE": "64"}
    output = run(GREEN_THREADS.format(flush=0.2), **limits, **{ENDPOINT: collector.url})
    assert "spans_not_flushed" in output
