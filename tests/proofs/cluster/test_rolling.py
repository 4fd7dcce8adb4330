"""Under load, every portal process of the cluster is stopped with SIGTERM and started again.

The clients never repeat a request, and HAProxy never repeats one that it has sent.
"""

from __future__ import annotations

import pytest

from deploy.local.cluster.layout import REPLICAS, REPLICATED, replica_name
from deploy.local.description import Description
from services.chassis import clock
from tests.proofs.cluster.load import Load, demo_firm
from tests.proofs.test_emergencies import print_measurement
from tests.proofs.test_submissions import STORED, TYPE, Ledgers, assert_each_once

pytestmark = [pytest.mark.timeout(1200), pytest.mark.proof]
SECONDS_BETWEEN_CASES = 0.2


def test_rolling_restart_fails_no_request(
    testbed: Description, ledgers: Ledgers, capsys: pytest.CaptureFixture[str]
) -> None:
    earlier = dict(ledgers.rows("cases", STORED, type=TYPE))
    load, stops = Load(demo_firm(testbed), retries=False), []
    with load.running(SECONDS_BETWEEN_CASES), load.client() as firm:
        for name in (replica_name(each, number) for each in REPLICATED for number in REPLICAS):
            began = clock.monotonic()
            testbed.control.stop(name)
            stops.append(clock.monotonic() - began)
            load.upload(firm, load.submit(firm))
            testbed.control.start(name)
            testbed.control.wait_ready(name)

    assert [each.failures for each in load.exchanges if each.failures] == []
    assert assert_each_once(ledgers, load.confirmed, earlier) == 0
    slowest = max(each.ended - each.began for each in load.exchanges if each.ended)
    print_measurement(
        capsys,
        f"{len(stops)} restarts during {len(load.exchanges)} requests and {len(load.confirmed)} "
        f"cases: 0 failed; slowest request {slowest:.1f} s, slowest stop {max(stops):.1f} s",
    )
