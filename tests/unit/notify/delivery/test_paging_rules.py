"""Property tests of paging limits: no report is hidden or lost, and the phone stays usable."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from hypothesis import given
from hypothesis import strategies as st

from services.notify.delivery.rules.call_limits import (
    MAX_BATCHED_CALLS,
    MAX_CALLS,
    MAX_SMS,
    RATE_WINDOW,
    call_order,
    free_at,
    has_own_sms,
    is_batched,
)
from services.notify.lifeline.phone_use import PhoneUse

BEGAN = datetime(2026, 2, 1, 3, 30, tzinfo=UTC)
FLOODS = st.lists(st.tuples(st.integers(0, 600), st.integers(1, 60)), min_size=1, max_size=300).map(
    sorted
)
"""Floods of reports, each report as (seconds from the start, source)."""


class Phone:
    """Simulates, second by second, the calls and SMS that one phone gets during a flood."""

    def __init__(self, flood: Sequence[tuple[int, int]]) -> None:
        self.calls: list[datetime] = []
        self.own_texts: list[tuple[datetime, int]] = []
        self.told: list[int] = []
        self._sent: Counter[int] = Counter()
        waiting: list[tuple[int, datetime, int]] = []
        for second in range(flood[-1][0] + 600):
            now = BEGAN + timedelta(seconds=second)
            for number, (at, source) in enumerate(flood):
                if at == second:
                    waiting.append((self._text(source, now), now, number))
            waiting = self._call(waiting, now)
        self.untold = [number for _, _, number in waiting]

    def _text(self, source: int, now: datetime) -> int:
        self._sent[source] += 1
        lately = sum(now - at < RATE_WINDOW for at, _ in self.own_texts)
        if has_own_sms(self._sent[source], lately):
            self.own_texts.append((now, source))
        return self._sent[source]

    def _call(
        self, waiting: list[tuple[int, datetime, int]], now: datetime
    ) -> list[tuple[int, datetime, int]]:
        lately = [at for at in self.calls if now - at < RATE_WINDOW]
        if not waiting or free_at(min(waiting)[0], lately) is not None:
            return waiting
        self.calls.append(now)
        self.told += [number for _, _, number in waiting]
        return []


@given(FLOODS)
def test_every_report_is_announced_once_within_the_call_limit(
    flood: list[tuple[int, int]],
) -> None:
    phone = Phone(flood)
    assert phone.untold == []
    assert sorted(phone.told) == list(range(len(flood)))
    for first in phone.calls:
        assert sum(first <= at < first + RATE_WINDOW for at in phone.calls) <= MAX_CALLS


@given(FLOODS)
def test_first_report_of_every_source_gets_its_own_sms(
    flood: list[tuple[int, int]],
) -> None:
    assert {source for _, source in Phone(flood).own_texts} == {source for _, source in flood}


def test_batched_calls_leave_capacity_for_another_source() -> None:
    calls = [BEGAN] * MAX_BATCHED_CALLS
    assert free_at(len(MAX_SMS) + 1, calls) == BEGAN + RATE_WINDOW
    assert free_at(1, calls) is None
    assert free_at(1, [BEGAN] * MAX_CALLS) == BEGAN + RATE_WINDOW


def test_sms_allowance_shrinks_as_a_source_sends_more() -> None:
    assert list(MAX_SMS) == sorted(MAX_SMS, reverse=True)
    assert not has_own_sms(len(MAX_SMS) + 1, 0)
    assert [has_own_sms(2, lately) for lately in (19, 20)] == [True, False]
    assert [is_batched(count) for count in range(1, 6)] == [False, False, False, True, True]


def test_call_starts_with_the_newest_report_of_the_quietest_source() -> None:
    later = BEGAN + timedelta(seconds=1)
    reports = [(5, later), (1, BEGAN), (2, later), (1, later)]
    in_order = sorted(reports, key=lambda each: call_order(*each))
    assert in_order == [(1, later), (1, BEGAN), (2, later), (5, later)]


def test_the_lifeline_calls_a_phone_three_times_within_a_minute() -> None:
    use, first = PhoneUse(), datetime(2026, 3, 2, 3, tzinfo=UTC)
    requested = [first + timedelta(seconds=seconds) for seconds in (0, 1, 2, 59, 75)]
    assert [use.may_call("+4799900011", 1, at) for at in requested] == [
        True,
        True,
        True,
        False,
        True,
    ]
