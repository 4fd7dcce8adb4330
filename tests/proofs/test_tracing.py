"""One trace leads from an HTTP request to its SMS, mail or call. Runs in `make proofs` only."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from deploy.local.description import Description
from deploy.local.testbed import Testbed
from services.chassis import tracing
from tests.bench.submit import write_draft
from tests.journeys.breaking import without
from tests.journeys.conftest import FIRM_ADMIN, OTHER_FIRM
from tests.journeys.test_emergencies_parts_down import report
from tests.journeys.visitor import PASSWORD, Visitor
from tests.support.collector import ENDPOINT, Collector, Received, collecting, recording
from tests.support.waiting import until
from tests.wire.conftest import running_probe
from tests.wire.services.probe.contract.operations import WriteNote

pytestmark = [pytest.mark.timeout(600), pytest.mark.proof]
SOON = {"OTEL_BSP_SCHEDULE_DELAY": "200"}


@pytest.fixture(scope="module")
def collector() -> Iterator[Collector]:
    with collecting() as running:
        yield running


@pytest.fixture(scope="module")
def testbed(collector: Collector) -> Iterator[Description]:
    """An instance that gets its tracing variables from the environment, as with `make up`."""
    with pytest.MonkeyPatch.context() as patch:
        for name, value in {ENDPOINT: collector.url, **SOON}.items():
            patch.setenv(name, value)
        with Testbed() as system:
            yield system.here


def path_to(collector: Collector, name: str, root: str, **attributes: object) -> list[Received]:
    """Wait for a span with these attributes below a span named `root`; return its lineage."""

    def look() -> list[Received]:
        for span in collector.named(name):
            lineage = collector.lineage(span)
            facts = {key.replace(".", "_"): value for key, value in span.attributes.items()}
            if lineage and lineage[0].name == root and attributes.items() <= facts.items():
                return lineage
        return []

    return until(look, within=90, what=f"{name} below {root}")


def steps(lineage: list[Received]) -> list[tuple[str, str, str]]:
    return [(span.resource["service.name"], span.kind, span.name) for span in lineage]


def test_login_leads_to_the_sms_with_the_code(testbed: Description, collector: Collector) -> None:
    with Visitor(testbed) as visitor:
        visitor.log_in_anew(*FIRM_ADMIN)
    lineage = path_to(collector, "send sms", "POST /api/v1/sessions")
    assert steps(lineage) == [
        ("gateway", "SERVER", "POST /api/v1/sessions"),
        ("gateway", "CLIENT", "identity/begin_login"),
        ("identity", "SERVER", "identity/begin_login"),
        ("identity-relay", "PRODUCER", "send code_issued.v1"),
        ("notify", "CONSUMER", "process code_issued.v1"),
        ("notify", "CLIENT", "send sms"),
    ]
    assert len({span.attributes["portal.request_id"] for span in lineage}) == 1
    for process in ("gateway", "notify"):
        assert (
            lineage[0].trace_id in (Path(testbed.data_dir) / "logs" / f"{process}.log").read_text()
        )
    assert [text for text in (*FIRM_ADMIN, PASSWORD) if text.encode() in collector.raw] == []


def test_submission_leads_to_the_mail(testbed: Description, collector: Collector) -> None:
    with Visitor(testbed) as visitor:
        visitor.log_in_anew(*FIRM_ADMIN)
        visitor.post(f"/cases/{write_draft(visitor)}/actions/submit", {})
    lineage = path_to(collector, "send email", "POST /api/v1/cases/{case_id}/actions/submit")
    assert [span.kind for span in lineage[-3:]] == ["PRODUCER", "CONSUMER", "CLIENT"]


def test_emergency_report_leads_to_the_call(testbed: Description, collector: Collector) -> None:
    with Visitor(testbed) as visitor:
        reference = report(visitor, "71")
    root = "POST /api/v1/emergencies"
    assert steps(path_to(collector, "send call", root, portal_request_id=reference)) == [
        ("gateway", "SERVER", root),
        ("gateway", "INTERNAL", "forward report"),
        ("gateway", "CLIENT", "notify/report_emergency"),
        ("notify", "SERVER", "notify/report_emergency"),
        ("notify", "CLIENT", "send call"),
    ]
    assert [text for text in (b"Eksempelveien", b"Forbi", b"+47") if text in collector.raw] == []


def test_lifelines_call_is_in_the_reports_trace(testbed: Description, collector: Collector) -> None:
    root = "POST /api/v1/emergencies"
    with without(testbed, "notify"), Visitor(testbed) as visitor:
        reference = report(visitor, "72")
        lineage = path_to(collector, "send call", root, portal_request_id=reference)
    assert steps(lineage) == [("gateway", "SERVER", root), ("lifeline", "CLIENT", "send call")]


def test_retries_from_the_inbox_stay_in_the_trace(
    testbed: Description, collector: Collector
) -> None:
    with running_probe(testbed) as probe:
        with recording(collector), tracing.http_request("PUT", "http", [], "wire"):
            probe.call(WriteNote(text="poisoned", then="poison"))
        name = "process note_written.v1"
        first, third = (path_to(collector, name, "PUT", portal_attempt=n) for n in (1, 3))
    assert first[:-1] == third[:-1]
    assert (third[-2].kind, third[-1].attributes["error.type"]) == ("PRODUCER", "ValueError")


def test_processes_export_their_spans_when_stopped(
    testbed: Description, collector: Collector
) -> None:
    processes = ("gateway", "identity")
    for process in processes:
        testbed.control.stop(process)
        testbed.control.start(process, {"OTEL_BSP_SCHEDULE_DELAY": "3600000"})
        testbed.control.wait_ready(process)
    with Visitor(testbed) as visitor:
        body = {"email": "ukjent@rorlegger.example", "password": PASSWORD}
        request_id = visitor.request("POST", "/sessions", json=body).headers["X-Request-Id"]

    def exporters() -> set[str]:
        spans = [s for s in collector.spans if s.attributes["portal.request_id"] == request_id]
        return {span.resource["service.name"] for span in spans} & set(processes)

    assert exporters() == set()
    with without(testbed, "gateway"), without(testbed, "identity"):
        assert exporters() == set(processes)


def test_login_works_while_the_collector_hangs(testbed: Description, collector: Collector) -> None:
    collector.responsive.clear()
    collector.contacted.clear()
    with Visitor(testbed) as visitor:
        visitor.log_in_anew(*OTHER_FIRM)
        assert collector.contacted.wait(30)
        assert all(visitor.request("GET", "/cases").is_success for _ in range(100))
