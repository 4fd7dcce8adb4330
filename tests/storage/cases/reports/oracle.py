"""The report's figures, calculated from docs/behaviour/reports.md with the standard library alone.

Nothing here imports the product or reads its database. `histories.py` notes in a `Handling` what it
does to each case, and time is counted one day at a time.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import Any

DAY = timedelta(days=1)
HOLIDAYS = {
    date(year, month, day)
    for year, days in {
        2025: ((4, 17), (4, 18), (4, 21), (5, 29), (6, 9)),
        2026: ((4, 2), (4, 3), (4, 6), (5, 14), (5, 25)),
    }.items()
    for month, day in (*days, (1, 1), (5, 1), (5, 17), (12, 25), (12, 26))
}
LIMITS = {"RORM": 21, "FORH": 21, "PASL-FETT": 42, "VANNPOST": 10}
"""Each case type's deadline in days."""
IN_WORKING_DAYS = {"VANNPOST"}


def is_working_day(day: date) -> bool:
    return day.weekday() < 5 and day not in HOLIDAYS


def days_after(first: date, last: date) -> Iterator[date]:
    return (first + DAY * n for n in range(1, (last - first).days + 1))


@dataclass
class Handling:
    """What happened to a case from its receipt or reopening."""

    case_id: str
    type: str
    zone: str
    received: date
    person: str = ""
    ended: date | None = None
    answered: bool = False
    asked: date | None = None
    """The day of the deficiency letter that the firm has yet to answer."""
    firm_days: set[date] = field(default_factory=set)
    limit: date = field(init=False)

    def __post_init__(self) -> None:
        self.restart(self.received)

    def restart(self, day: date) -> None:
        """Count the whole limit anew from `day`."""
        self.limit = day
        for _ in range(LIMITS[self.type]):
            self._add_a_day()

    def resume(self, day: date) -> None:
        """End the wait for the firm, and move the limit by as many days."""
        assert self.asked
        for waited in days_after(self.asked, day):
            self.firm_days.add(waited)
            if self.type not in IN_WORKING_DAYS or is_working_day(waited):
                self._add_a_day()
        self.asked = None

    def _add_a_day(self) -> None:
        self.limit += DAY
        while self.type in IN_WORKING_DAYS and not is_working_day(self.limit):
            self.limit += DAY

    @property
    def deadline(self) -> date:
        """The last day on which an answer is in time."""
        day = self.limit
        while not is_working_day(day):
            day += DAY
        return day

    def split(self, today: date) -> tuple[int, int]:
        """Return the days with the utility and with the firm."""
        days = list(days_after(self.received, self.ended or today))
        firm = [day for day in days if day in self.firm_days or (self.asked and day > self.asked)]
        return len(days) - len(firm), len(firm)


def rank(values: Sequence[int], percent: int) -> int | None:
    return sorted(values)[math.ceil(len(values) * percent / 100) - 1] if values else None


def figures(handlings: Sequence[Handling], since: date, until: date) -> dict[str, Any]:
    """Return the volumes and handling times of an inclusive period."""
    ended = [(each, each.ended) for each in handlings if each.ended]
    ended = [(each, day) for each, day in ended if since <= day <= until]
    answered = [(each, day) for each, day in ended if each.answered]
    utility = [each.split(day)[0] for each, day in answered]
    firm = [each.split(day)[1] for each, day in answered]
    total = [(day - each.received).days for each, day in answered]
    in_time = sum(day <= each.deadline for each, day in answered)
    count = len(answered)
    return {
        "received": sum(since <= each.received <= until for each in handlings),
        "answered": count,
        "unanswered": len(ended) - count,
        "median_days": rank(total, 50),
        "p90_days": rank(total, 90),
        "utility_median_days": rank(utility, 50),
        "utility_p90_days": rank(utility, 90),
        "utility_mean_days": round(sum(utility) / count, 2) if count else None,
        "firm_mean_days": round(sum(firm) / count, 2) if count else None,
        "within_deadline": in_time,
        "after_deadline": count - in_time,
        "within_deadline_share": round(in_time / count, 4) if count else None,
    }


def backlog(handlings: Sequence[Handling], today: date) -> dict[str, Any]:
    """Return the counts of the unfinished handlings."""
    waiting = [each for each in handlings if each.ended is None]
    ours = [each for each in waiting if each.asked is None]
    return {
        "cases": len(waiting),
        "with_utility": len(ours),
        "with_firm": len(waiting) - len(ours),
        "overdue": sum(each.deadline < today for each in ours),
        "oldest_days": max(((today - each.received).days for each in waiting), default=None),
    }
