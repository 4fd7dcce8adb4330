"""Report figures equal an independent calculation over generated case histories."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

import pytest

from services.cases.contract.operations.catalogue import GetCaseType, ListCaseTypes
from services.cases.contract.operations.reports import GetCaseReport, GetCaseTimings
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import APPROVER, BERGEN
from tests.storage.cases.reports import oracle, rounds
from tests.storage.cases.reports.histories import TODAY, generate
from tests.storage.cases.reports.oracle import Handling

PERIODS = ((date(2025, 1, 1), TODAY), (date(2025, 10, 17), date(2026, 3, 9)))
AGES = ((0, 7), (8, 14), (15, 30), (31, 60), (61, 90), (91, None))


@pytest.mark.slow
def test_report_matches_the_oracle_live_after_migration_and_after_replay(driver: Driver) -> None:
    handlings = generate(driver, seed=32, cases=60)
    _assert_varied(handlings)
    for since, until in PERIODS:
        _compare_period(driver, handlings, since, until)
    _compare_backlog(driver, handlings)
    _compare_timings(driver, handlings)
    _compare_catalogue(driver, handlings)

    recorded = rounds.stored()
    assert len(recorded) == len(handlings)
    assert rounds.migrated() == recorded
    assert rounds.replayed() == recorded


def _assert_varied(handlings: Sequence[Handling]) -> None:
    """Fail if a change to the generator loses a kind of history."""
    answered = [(each, each.ended) for each in handlings if each.answered and each.ended]
    for kind in oracle.LIMITS:
        paused = [(each, day) for each, day in answered if each.type == kind and each.firm_days]
        assert {0, 1} <= {(day - each.deadline).days for each, day in paused}, kind
    assert any(each.limit < day <= each.deadline for each, day in answered), "after a weekend"
    assert any(each.ended and not each.answered for each in handlings), "withdrawn"
    assert len({each.case_id for each in handlings}) < len(handlings), "reopened"
    assert all(oracle.backlog(handlings, TODAY).values())


def _compare_period(
    driver: Driver, handlings: Sequence[Handling], since: date, until: date
) -> None:
    report = driver.request(GetCaseReport(since=since, until=until), APPROVER)
    assert report.total.model_dump() == oracle.figures(handlings, since, until)
    by_type = {row.type: row.model_dump(exclude={"type", "type_title"}) for row in report.by_type}
    assert by_type == {
        kind: oracle.figures([each for each in handlings if each.type == kind], since, until)
        for kind in oracle.LIMITS
    }
    months: dict[date, list[date]] = {}
    for day in (since, *oracle.days_after(since, until)):
        months.setdefault(day.replace(day=1), []).append(day)
    assert [row.model_dump() for row in report.by_month] == [
        {"month": month, **oracle.figures(handlings, days[0], days[-1])}
        for month, days in months.items()
    ]


def _compare_backlog(driver: Driver, handlings: Sequence[Handling]) -> None:
    backlog = driver.request(GetCaseReport(), APPROVER).backlog
    waiting = [each for each in handlings if each.ended is None]
    assert backlog.total.model_dump() == oracle.backlog(waiting, TODAY)
    for rows, name in ((backlog.by_zone, "zone"), (backlog.by_person, "person")):
        assert {row.id: row.model_dump(exclude={"id", "name"}) for row in rows} == {
            key: oracle.backlog([each for each in waiting if getattr(each, name) == key], TODAY)
            for key in {getattr(each, name) for each in waiting}
        }
    for row, (first, last) in zip(backlog.by_age, AGES, strict=True):
        aged = [each for each in waiting if first <= (TODAY - each.received).days <= (last or 999)]
        expected = {"from_days": first, "to_days": last, **oracle.backlog(aged, TODAY)}
        assert row.model_dump() == expected


def _compare_timings(driver: Driver, handlings: Sequence[Handling]) -> None:
    latest = {each.case_id: each for each in handlings}
    timings = driver.request(GetCaseTimings(case_ids=list(latest)), APPROVER).items
    for case_id, each in latest.items():
        answered_on = each.ended if each.answered else None
        assert timings[case_id].model_dump(exclude={"charged_ore"}) == {
            "decided_on": answered_on,
            "closed_on": None if each.answered else each.ended,
            "utility_days": each.split(TODAY)[0],
            "firm_days": each.split(TODAY)[1],
            "within_deadline": answered_on <= each.deadline if answered_on else None,
        }


def _compare_catalogue(driver: Driver, handlings: Sequence[Handling]) -> None:
    expected = {}
    for kind in oracle.LIMITS:
        of_type = [each for each in handlings if each.type == kind]
        year = oracle.figures(of_type, TODAY - timedelta(days=364), TODAY)
        if year["answered"] >= 10:
            expected[kind] = (year["answered"], year["median_days"], year["p90_days"])
    driver.run_task("publish_handling_times")
    listed = {
        each.code: each.handling_time
        for each in driver.request(ListCaseTypes(utility=BERGEN)).items
    }
    assert {
        code: (time.cases, time.median_days, time.p90_days) for code, time in listed.items() if time
    } == expected
    assert listed["RORM"]
    assert driver.request(GetCaseType(utility=BERGEN, code="RORM")).handling_time == listed["RORM"]
