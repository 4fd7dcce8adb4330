"""The spool purges a report once it is old and fully forwarded to notify."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path

from gateway.emergency.spool import Spool
from services.chassis import clock
from services.notify.contract.types.emergencies import EmergencyReport
from tests.unit.gateway.emergency.test_emergencies import FACTS


def test_recent_and_unforwarded_reports_are_retained(tmp_path: Path) -> None:
    spool, now = Spool(tmp_path), clock.now()
    handed, taken, waiting = "A-222222", "A-333333", "A-444444"
    for reference in (handed, taken, waiting):
        spool.keep(EmergencyReport(reference=reference, reported_at=now, **FACTS))
    spool.mark_all([handed, taken], "handed")
    spool.mark(taken, "acked", phone="+4799900001")
    spool.purge_settled(now - timedelta(days=1))
    assert sorted(spool.references()) == [handed, taken, waiting]
    spool.purge_settled(now + timedelta(days=1))
    assert sorted(spool.references()) == [taken, waiting]
    assert spool.marked(handed, "handed") is None
    assert spool.marked(taken, "acked") == {"phone": "+4799900001"}
