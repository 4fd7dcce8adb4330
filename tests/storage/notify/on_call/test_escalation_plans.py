"""Per-utility escalation plans."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

from services.chassis.db.transaction import begin
from services.notify.contract.operations.escalation import ListEscalationPlans, SetEscalationPlan
from services.notify.contract.types.escalation import EscalationStep
from services.notify.incidents.sweeps import escalate_incidents
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, Driver, staff
from tests.storage.notify.duty_roster import ADA, CATO, RESERVE, deliver, officer, roster
from tests.storage.notify.incidents.test_incidents import escalate, report

__all__ = ["roster"]
ONE_AFTER_THE_OTHER = [
    EscalationStep(line="first", minutes=1),
    EscalationStep(line="second", minutes=2),
]


def test_steps_are_repeated_before_the_reserve_is_called(roster: Driver) -> None:
    plan = SetEscalationPlan(severity=1, steps=ONE_AFTER_THE_OTHER, times=2)
    roster.request(plan, officer("ada"))
    roster.request(report())
    deliver(roster)
    for minutes in (1, 2, 1, 2):
        roster.later(minutes=minutes, seconds=-5)
        assert escalate(roster) == 0
        roster.later(seconds=6)
        assert escalate(roster) == 1
        deliver(roster)
    assert [to for to, _ in roster.telephone.rings] == [ADA, CATO, ADA, CATO, RESERVE]


def test_only_non_critical_plans_may_be_sms_only(roster: Driver) -> None:
    quiet = [EscalationStep(line="first", calls=False, minutes=30)]
    critical = SetEscalationPlan(severity=1, steps=quiet)
    assert roster.refused(critical, officer("ada")) == "CriticalIsCalled"
    slow = [EscalationStep(line="first", minutes=16)]
    late = SetEscalationPlan(severity=1, steps=slow)
    assert roster.refused(late, officer("ada")) == "InvalidRequest"
    longest = [EscalationStep(line="first", minutes=15)]
    roster.request(SetEscalationPlan(severity=1, steps=longest), officer("ada"))
    roster.request(SetEscalationPlan(severity=4, steps=quiet), officer("ada"))
    roster.request(report(severity=4))
    roster.deliver()
    assert roster.telephone.rings == []
    assert [to for to, _ in roster.telephone.texts] == [ADA]
    assert len(roster.emitted("page_accepted")) == 1
    roster.later(minutes=31)
    escalate(roster)
    assert [to for to, _ in roster.telephone.rings] == [RESERVE]


def test_plans_are_the_utilitys_own(roster: Driver) -> None:
    seen = roster.request(ListEscalationPlans(), officer("ada")).items[1].version
    plan = SetEscalationPlan(severity=2, steps=ONE_AFTER_THE_OTHER, seen=seen)
    roster.request(plan, officer("ada"))
    assert roster.refused(plan, officer("birk")) == "Overtaken"
    waits = {
        utility: [
            [step.minutes for step in each.steps]
            for each in roster.request(ListEscalationPlans(), officer("ada", utility)).items
        ]
        for utility in (officer("ada").utility, OTHER_UTILITY)
    }
    assert list(waits.values()) == [
        [[5, 5, 5], [1, 2], [60, 60, 60], [60, 60, 60]],
        [[5, 5, 5], [15, 15, 15], [60, 60, 60], [60, 60, 60]],
    ]
    assert roster.refused(plan, staff("caseworker")) == "RoleMissing"
    assert roster.refused(ListEscalationPlans(), staff("caseworker")) == "RoleMissing"
    [(_, facts)] = roster.audit_log("escalation_plan_set")
    assert (facts["severity"], [step["minutes"] for step in facts["steps"]]) == (2, [1, 2])


def test_overdue_step_runs_once(roster: Driver) -> None:
    roster.request(report())
    deliver(roster)
    roster.later(minutes=30)

    def sweep() -> int:
        with begin(SYSTEM) as work:
            return escalate_incidents(work)

    with ThreadPoolExecutor(4) as pool:
        assert sum(pool.map(lambda _: sweep(), range(8))) == 1
    deliver(roster)
    assert [to for to, _ in roster.telephone.rings] == [ADA, CATO]


def test_batched_incident_is_called_even_under_an_sms_only_plan(roster: Driver) -> None:
    quiet = [EscalationStep(line="first", calls=False, minutes=30)]
    roster.request(SetEscalationPlan(severity=4, steps=quiet), officer("ada"))
    roster.request(report(severity=4, source="one", source_count=9))
    roster.later(seconds=11)

    escalate(roster)

    assert [to for to, _ in roster.telephone.rings] == [ADA]
