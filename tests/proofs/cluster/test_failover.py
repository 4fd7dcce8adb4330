"""Under load, each node of the cluster is killed in turn, and some are cut off by a partition.

`FAULTS` is `all`, as in `make proofs`, or a list such as `kill:primary,cut:rabbitmq-2`. At least
`SUBMISSIONS` cases and `EMERGENCIES` reports are sent. A node stays down until service is back.
"""

from __future__ import annotations

import os
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import pytest
from sqlalchemy.exc import DBAPIError

from deploy.local.description import Description
from services.chassis import clock
from tests.bench.report import quantile
from tests.proofs.cluster.duty import Duty
from tests.proofs.cluster.faults import Fault, chosen
from tests.proofs.cluster.load import GIVE_UP_SECONDS, Load, demo_firm
from tests.proofs.test_emergencies import print_measurement
from tests.proofs.test_submissions import STORED, TYPE, Ledgers, assert_each_once
from tests.support.waiting import until

pytestmark = [pytest.mark.timeout(2400), pytest.mark.proof]
SUBMISSIONS = int(os.environ.get("SUBMISSIONS", "1000"))
EMERGENCIES = int(os.environ.get("EMERGENCIES", "50"))
SECONDS_BETWEEN_CASES = 0.7
BACK_WITHIN_SECONDS = 30.0
MAILED = """
SELECT 1 FROM delivery WHERE case_id = :case_id AND message = 'case_received'
AND channel = 'email' AND state IN ('sent', 'delivered')
"""


@dataclass(frozen=True)
class Outcome:
    """Seconds from a fault until requests succeeded again, and until a whole job was done.

    `rejoin` is for how long requests failed after the node had been brought back.
    """

    fault: str
    requests: float
    failed: int
    job: float
    rejoin: float

    def __str__(self) -> str:
        return (
            f"{self.fault}: requests {self.requests:.1f} s ({self.failed} repeated),"
            f" whole job {self.job:.1f} s, rejoin {self.rejoin:.1f} s"
        )


def whole_job(load: Load, ledgers: Ledgers) -> float:
    """Submit a case, upload a file, and wait for the inspection and the mail; return the time."""
    with load.client() as firm:
        case_id = load.submit(firm)
        load.upload(firm, case_id)

    def is_mailed() -> bool:
        try:
            return bool(ledgers.rows("notify", MAILED, case_id=case_id))
        except DBAPIError:
            return False

    until(is_mailed, within=GIVE_UP_SECONDS, what="the mail")
    return clock.monotonic()


def suffer(fault: Fault, testbed: Description, load: Load, duty: Duty, ledgers: Ledgers) -> Outcome:
    """Apply a fault together with an emergency report, measure the recovery, and undo the fault."""
    duty.wait_for_turn()
    name, began = fault.process(testbed), clock.monotonic()
    if fault.action == "kill":
        testbed.control.kill(name, restart=False)
    else:
        testbed.control.cut(name)
    try:
        with ThreadPoolExecutor(1) as pool:
            job = pool.submit(whole_job, load, ledgers)
            while not job.done() or clock.monotonic() - began < fault.shortest_seconds:
                duty.report_if_due()
                threading.Event().wait(0.1)
        requests, failed = load.disruption(since=began)
    finally:
        restored = clock.monotonic()
        (testbed.control.start if fault.action == "kill" else testbed.control.heal)(name)
    testbed.control.wait_ready(name, within=GIVE_UP_SECONDS)
    rejoin, _ = load.disruption(since=restored)
    label = name if name.startswith(fault.target) else f"{name} ({fault.target})"
    return Outcome(f"{fault.action} {label}", requests, failed, job.result() - began, rejoin)


def test_service_returns_and_nothing_is_lost_when_any_node_fails(
    testbed: Description, ledgers: Ledgers, capsys: pytest.CaptureFixture[str]
) -> None:
    earlier = dict(ledgers.rows("cases", STORED, type=TYPE))
    load, duty, outcomes = Load(demo_firm(testbed), retries=True), Duty(testbed), []
    whole_job(load, ledgers)  # the first inspection loads its libraries
    began = clock.monotonic()
    with duty.answering():
        with load.running(SECONDS_BETWEEN_CASES, at_least=SUBMISSIONS):
            for fault in chosen(os.environ.get("FAULTS", "all")):
                outcomes.append(suffer(fault, testbed, load, duty, ledgers))
                print_measurement(capsys, str(outcomes[-1]))
            while len(duty.reports) < EMERGENCIES:
                duty.wait_for_turn()
                duty.report_if_due()
        seconds = clock.monotonic() - began
        rang = list(duty.seconds_to_call().values())

    repeated_mails = assert_each_once(ledgers, load.confirmed, earlier)
    print_measurement(
        capsys,
        f"{len(load.confirmed)} cases and {len(outcomes)} faults in {seconds:.0f} s: 0 lost, "
        f"0 doubled, {repeated_mails} mails sent again since their answer was lost; {len(rang)} "
        f"emergencies rang after {quantile(rang, 0.5):.1f} s (median), {max(rang):.1f} s at most",
    )
    slow = [
        each for each in outcomes if max(each.requests, each.job, each.rejoin) > BACK_WITHIN_SECONDS
    ]
    assert not slow
