"""Incident figures for reports."""

from __future__ import annotations

from datetime import timedelta

from services.chassis import clock
from services.notify.contract.operations.closing import ResolveIncident
from services.notify.contract.operations.incident_summary import SummariseIncidents
from services.notify.contract.operations.taking import AcknowledgeIncident
from tests.storage.notify.driver import OTHER_UTILITY, Driver, staff
from tests.storage.notify.incidents.test_incidents import DUTY, report, watch

__all__ = ["watch"]


def test_incidents_are_summarised_for_any_staff_of_the_utility(watch: Driver) -> None:
    since = clock.today()
    for number, (severity, minutes) in enumerate(((1, 2), (1, 4), (3, 30))):
        reference = f"A-{number:06}"
        watch.request(report(reference=reference, source=reference, severity=severity))
        watch.later(minutes=minutes)
        watch.request(AcknowledgeIncident(reference=reference), DUTY)
    watch.request(report(reference="A-222222", severity=3, source="other"))
    watch.request(ResolveIncident(reference="A-222222", cause="false_report", note="Tull"), DUTY)
    requested = SummariseIncidents(since=since, until=clock.today())
    found = watch.request(requested, staff("approver"))
    assert list(found.total.model_dump().values()) == [3, 4, 30, None, None]
    assert [(row.severity, row.incidents) for row in found.by_severity] == [(1, 2), (3, 1)]
    assert sum(row.incidents for row in found.by_month) == 3
    assert watch.request(requested, staff("approver", utility=OTHER_UTILITY)).total.incidents == 0
    yesterday = since - timedelta(days=1)
    empty = watch.request(SummariseIncidents(since=yesterday, until=yesterday), DUTY)
    assert (empty.total.median_minutes_to_taken, empty.by_month) == (None, [])
