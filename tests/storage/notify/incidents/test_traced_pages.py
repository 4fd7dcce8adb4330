"""Pages, their retries and their escalation continue the trace of the emergency report."""

from __future__ import annotations

from sqlalchemy import select, text

from services.chassis import tracing
from services.chassis.db.tables import Outbox
from services.chassis.db.transaction import begin
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.types.on_call import OnCall
from services.notify.delivery.rules.outcome import NotTaken
from tests.storage.notify.driver import SYSTEM, UTILITY, Driver
from tests.storage.notify.incidents.test_incidents import FIRST, SECOND, SEED, escalate, report
from tests.support.collector import Collector, recording


def test_retries_and_escalation_are_children_of_the_request(
    driver: Driver, collector: Collector
) -> None:
    driver.request(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[FIRST, SECOND])), SEED)
    driver.telephone.planned = [NotTaken(f"no route to {FIRST}")]
    with recording(collector):
        with tracing.http_request("POST", "http", [], "r1"):
            context = tracing.traceparent()
            driver.request(report())
        driver.deliver()
        driver.later(seconds=30)
        driver.deliver()
        driver.later(minutes=20)
        assert escalate(driver) == 1

    request, *sent = collector.spans
    assert {(span.trace_id, span.parent_id) for span in sent} == {
        (request.trace_id, request.span_id)
    }
    # The third call repeats the second, for which the provider never sent a status.
    assert [to for to, _ in driver.telephone.rings] == [FIRST, FIRST, FIRST, SECOND]
    assert [
        (span.attributes["portal.attempt"], span.attributes["portal.delivery.outcome"], span.failed)
        for span in collector.named("send call")
    ] == [(1, "NotTaken", True), *((attempt, "Accepted", False) for attempt in (2, 3, 1))]
    assert b"999000" not in collector.raw
    with begin(SYSTEM) as work:
        reported = select(Outbox.traceparent).where(Outbox.type == "incident_reported.v1")
        assert work.session.scalar(reported) == context
        audit_log = work.session.scalar(text("SELECT json_agg(audit)::text FROM audit"))
    assert ("incident_reported" in audit_log, request.trace_id in audit_log) == (True, False)


def test_delivery_queued_while_tracing_was_off_starts_a_trace(
    driver: Driver, collector: Collector
) -> None:
    driver.request(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[FIRST])), SEED)
    driver.request(report())
    with recording(collector):
        driver.deliver()
    assert [(span.name, span.parent_id) for span in collector.spans] == [
        ("send call", ""),
        ("send sms", ""),
    ]
